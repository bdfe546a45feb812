scenario: history-26-join-while-device-registered
description: A node joins while a device is registered. The registration is resent but does not count as a new one, the node's own nodeinfo triggers a recalculation, and the cluster becomes quorate (in 2012 it stayed inquorate).
tags: [regression, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: 1
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {quorate: {1: false}}
  - start: 2
    expect:
      quorate: {1: true, 2: true}
      info: {1: {qdevice_name: qd, total_votes: 2, node_expected_votes: 3, quorum: 2}, 2: {qdevice_name: qd, flags: [QUORATE]}}
      callbacks_include: {q: [{nodelist: {members: [1, 2]}}, {quorum: {context: 1, quorate: true, nodes: [[2, member], [1, member], [0, 0]]}}]}
  - name: the resent registration did not register a device on node 2
    qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
    expect: {reply: NOT_EXIST}
  - crash: 2
    expect: {quorate: {1: false}, callbacks: {q: [{nodelist: {members: [1]}}, {quorum: {context: 1, quorate: false}}]}}
  - name: the change arrives in the node's own nodeinfo, and is counted
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, quorate: {1: true}, callbacks: {q: [{quorum: {context: 1, quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}}]}}
