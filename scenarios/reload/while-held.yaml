scenario: reload-while-a-device-holds
description: A reload during a sync is rejected, and the file is not read then or later. Repeated after the sync, it succeeds (recording reload-while-held).
tags: [reload, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - name: rejected
    reload: {nodes: [{nodeid: 1, quorum_votes: 3}, 2]}
    expect: {callbacks: {q: []}, info: {1: {node_votes: 1, node_expected_votes: 3}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {quorate: true, nodes: {2: dead, 1: member, 0: 0}}}]}, info: {1: {node_votes: 1, node_expected_votes: 3}}}
  - reload: {}
    expect: {info: {1: {node_votes: 3, node_expected_votes: 4}}}
