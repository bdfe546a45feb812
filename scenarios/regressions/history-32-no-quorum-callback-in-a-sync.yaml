scenario: history-32-no-quorum-callback-in-a-sync
description: Rings change in quick succession. No quorum callback is sent during a sync, and a superseded sync leaves a nodelist callback without one (in 2013 callbacks were sent in mid-transition).
tags: [regression, sync, undecided]
simulated_only: the second crash comes 1110 ms after the first, a moment that only the simulator's sync has
cluster: {nodes: 5}
totem: {token: 500ms, token_coefficient: 0ms}
network: {latency: 20ms}
choices: {} # the second crash must come at the start of the first sync
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - crash: 5
  - name: a second crash as the first sync starts, so its barrier is never reached
    crash: 4
    after: 1110ms
    expect:
      quorate: {1: true, 2: true, 3: true}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2, 3, 4]}
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}
---
scenario: history-32-loss-is-told-at-the-end
description: Votes lost during a sync are counted at once, but reported only when the sync ends, not while it is held up.
tags: [regression, sync, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 10s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: b, flags: [CHANGES_ONLY], context: 2}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
  - crash: 3
    expect: {callbacks: {b: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - name: the votes are regained during the sync, so there is nothing to report
    setvotes: {node: 2, client: op, of: 1, votes: 2}
    expect: {reply: OK, callbacks: {b: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {callbacks_include: {b: [{quorum: {context: 2, quorate: true}}]}, quorate: {1: true, 2: true}}
