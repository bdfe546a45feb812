scenario: client-attaches-while-held
description: A client that starts tracking while a device holds up the sync is notified at once (new members, previous quorum state) and again when the sync ends.
tags: [clients, sync, qdevice, tracking]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 20s}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
  - trackstart: {node: 1, client: late, flags: [CHANGES], context: 1}
    expect:
      reply: OK
      callbacks: {late: [{nodelist: {context: 1, members: [1]}}, {quorum: {context: 1, quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}}]}
  - trackstart: {node: 1, client: once, flags: [CURRENT], context: 2}
    expect: {callbacks: {late: [], once: [{nodelist: {context: 2, members: [1]}}, {quorum: {context: 2, quorate: true}}]}}
  - trackstart: {node: 1, client: only, flags: [CHANGES_ONLY], context: 3}
    expect: {callbacks: {only: []}}
  - name: the sync ends; its nodelist callback was sent before these clients attached
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect:
      callbacks:
        late: [{quorum: {context: 1, quorate: false, nodes: [[2, dead], [1, member], [0, 0]]}}]
        once: []
        only: [{quorum: {context: 3, quorate: false}}]
---
scenario: client-attaches-before-the-nodelist
description: On a slow network, a client attaches after the ring has formed but before the nodelist is sent. It gets the new members with the old quorum state, then all callbacks of the sync.
tags: [clients, sync, tracking, undecided]
simulated_only: the client attaches 1110 ms after the crash, a moment that only the simulator's sync has
cluster: {nodes: 3}
totem: {token: 500ms, token_coefficient: 0ms}
network: {latency: 20ms}
choices: {} # the client must attach at one moment of the sync
steps:
  - start: all
  - trackstart: {node: 1, client: old, flags: [CHANGES_ONLY], context: 1}
  - crash: [2, 3]
  - name: token and consensus add up to 1.1 s; the first message of the sync arrives 20 ms later
    trackstart: {node: 1, client: new, flags: [CHANGES], context: 2}
    after: 1110ms
    expect:
      reply: OK
      callbacks:
        old: [{nodelist: {context: 1, members: [1]}}, {quorum: {context: 1, quorate: false}}]
        new:
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1]}
          - quorum: {context: 2, quorate: true, nodes: [[2, dead], [3, dead], [1, member]]}
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1]}
          - quorum: {context: 2, quorate: false, nodes: [[2, dead], [3, dead], [1, member]]}
  - start: 2
    expect: {callbacks: {new: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {context: 2, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}}]}}
---
scenario: client-attaches-after-the-nodelist
description: Clients attach between the nodelist callback and the end of the sync. CHANGES_ONLY gets a quorum callback without a nodelist; CURRENT gets only its snapshot.
tags: [clients, sync, tracking, undecided]
simulated_only: the clients attach 1130 ms after the crash, a moment that only the simulator's sync has
matrix:
  flags: [[CHANGES], [CHANGES, CURRENT, CHANGES_ONLY]]
cluster: {nodes: 3}
totem: {token: 500ms, token_coefficient: 0ms}
network: {latency: 20ms}
choices: {} # the clients must attach at one moment of the sync
steps:
  - start: all
  - trackstart: {node: 1, client: old, flags: [CHANGES_ONLY], context: 1}
  - crash: [2, 3]
  - trackstart: {node: 1, client: only, flags: [CHANGES_ONLY], context: 3}
    after: 1130ms
  - trackstart: {node: 1, client: once, flags: [CURRENT], context: 4}
    after: 1ms
  - trackstart: {node: 1, client: new, flags: "${flags}", context: 2}
    after: 1ms
    expect:
      callbacks:
        old: [{quorum: {context: 1, quorate: false}}]
        only: [{quorum: {context: 3, quorate: false}}]
        once: []
        new:
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1]}
          - quorum: {context: 2, quorate: true, nodes: [[2, dead], [3, dead], [1, member]]}
          - quorum: {context: 2, quorate: false, nodes: [[2, dead], [3, dead], [1, member]]}
  - getinfo: {node: 1, client: once, of: 0}
    expect: {reply: {error: OK, total_votes: 1, flags: []}}
