scenario: device-and-wait-for-all
description: wait_for_all counts the device's cast vote among the votes that it waits for, so one node and its device can start the cluster (recording qdevice-wfa).
tags: [qdevice, wait_for_all]
cluster: {nodes: 2, quorum: {wait_for_all: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: 1
    expect: {quorate: {1: false}, info: {1: {node_expected_votes: 2, total_votes: 1, quorum: 2, flags: [WAIT_FOR_ALL]}}}
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {quorate: {1: false}, callbacks: {q: []}}
  - name: two votes of two
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      callbacks: {q: [{quorum: {context: 1, quorate: true, nodes: [[1, member], [0, 0]]}}]}
      info: {1: {total_votes: 2, quorum: 2, flags: [QUORATE, WAIT_FOR_ALL, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}
  - name: node 2 joins a quorate member and does not wait; the device's votes raise expected votes
    start: 2
    expect: {callbacks_last: {q: [{nodelist: {members: [1, 2]}}, {expected_votes: {expected_votes: 3}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      quorate: {1: true, 2: true}
      info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2}, 2: {total_votes: 2, quorum: 2}}
      callbacks: {q: [{quorum: {context: 1, quorate: true}}]}
---
scenario: device-that-does-not-cast-keeps-all-waiting
description: Without a cast vote both nodes keep waiting, because the device's votes are expected too (quirk Q10; recording qdevice-wfa-without-device-vote).
tags: [qdevice, wait_for_all, quirk]
cluster: {nodes: 2, quorum: {wait_for_all: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: 1
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - start: 2
    expect:
      quorate: {1: false, 2: false}
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2, flags: [WAIT_FOR_ALL]}}
      callbacks_include: {q: [expected_votes: {expected_votes: 3}, quorum: {quorate: false}]}
      callbacks_last: {q: [nodelist: {members: [1, 2]}, expected_votes: {expected_votes: 3}]}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {quorate: {1: false, 2: false}}
  - name: the wait ends only on the node whose device casts its vote
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {quorate: {1: true, 2: false}, callbacks: {q: [{quorum: {quorate: true}}]}}
