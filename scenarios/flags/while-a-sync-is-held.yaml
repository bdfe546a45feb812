# A quorum device holds up the sync after a change, which makes the state between
# the nodelist and quorum callbacks observable for as long as needed.
scenario: flags-tracking-begins-while-a-sync-is-held
description: trackstart during a sync returns the new membership and the old quorum state. The result of the sync then goes to every tracker, including those that got no nodelist callback.
tags: [flags, trackstart, sync, qdevice]
cluster:
  nodes: 2
  quorum:
    device: {model: net, votes: 1, timeout: 60000, sync_timeout: 30000}
steps:
  - start: all
  - trackstart: {node: 1, client: before, context: 1, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 1, client: device, name: qd}
    expect: {reply: OK}
  - qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
    expect: {reply: OK}
  - name: the sync is held up, so only the nodelist callback is delivered
    crash: 2
    expect:
      callbacks: {before: [nodelist: {context: 1, members: [1]}]}
  - name: the new members, and the previous quorum state
    trackstart: {node: 1, client: during, context: 2, flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        before: []
        during:
          - nodelist: {context: 2, members: [1]}
          - quorum: {context: 2, quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}
  - trackstart: {node: 1, client: only, context: 3, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {only: []}}
  - trackstart: {node: 1, client: once, context: 4, flags: [CURRENT]}
    expect: {reply: OK, callbacks: {once: [nodelist: {members: [1]}, quorum: {quorate: true}]}}
  # Expected votes are 3 since the device has cast its vote; 1 and 1 are 2, quorum 2.
  - name: the device polls, and the sync completes
    qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
    expect:
      reply: OK
      quorate: {1: true}
      callbacks:
        before: [quorum: {context: 1, quorate: true, nodes: {0: 0, 1: member, 2: dead}}]
        during: [quorum: {context: 2, quorate: true, nodes: {0: 0, 1: member, 2: dead}}]
        only: [quorum: {context: 3, quorate: true, nodes: {0: 0, 1: member, 2: dead}}]
        once: []
