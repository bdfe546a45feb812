scenario: device-casts-or-not
description: A device's vote counts only while it is cast, and only on the device's own node. A resulting quorum change is reported once, without a nodelist callback.
tags: [qdevice]
cluster: {nodes: 4, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {info: {1: {total_votes: 5, node_expected_votes: 5, quorum: 3}, 2: {total_votes: 4}}, callbacks: {q: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {info: {1: {total_votes: 4, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE]}}, callbacks: {q: []}}
  - name: two of four remain; the device holds up the sync
    crash: [3, 4]
    expect: {callbacks: {q: [{nodelist: {members: [1, 2]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {callbacks: {q: [{quorum: {quorate: false}}]}, quorate: {1: false, 2: false}}
  - name: its vote makes a majority, on its own node only
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {quorate: true, nodes: {1: member, 2: member, 3: dead, 4: dead, 0: 0}}}]}, quorate: {1: true, 2: false}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {callbacks: {q: [{quorum: {quorate: false}}]}}
