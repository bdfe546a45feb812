scenario: history-08-single-node
description: A node that boots alone reports itself, its vote and its quorum (in 2009 tools showed no node and no vote).
tags: [regression]
cluster: {nodes: 1}
steps:
  - start: 1
    expect:
      quorate: {1: true}
      members: {1: [1]}
      info: {1: {node_id: 1, node_state: member, node_votes: 1, total_votes: 1, node_expected_votes: 1, quorum: 1, flags: [QUORATE]}}
  - trackstart: {node: 1, client: a, flags: [CURRENT], context: 1}
    expect: {callbacks: {a: [{nodelist: {context: 1, ring: {nodeid: 1, seq: 5}, members: [1]}}, {quorum: {context: 1, quorate: true, nodes: [[1, member]]}}]}}
---
scenario: history-08-single-node-of-two
description: The first of two nodes also reports itself, as inquorate.
tags: [regression]
cluster: {nodes: 2}
steps:
  - start: 1
    expect:
      quorate: {1: false}
      members: {1: [1]}
      info: {1: {node_id: 1, node_state: member, node_votes: 1, total_votes: 1, node_expected_votes: 2, quorum: 2, flags: []}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: false, nodes: [[1, member]]}}]}}
  - start: 2
    expect: {callbacks_last: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true, nodes: [[2, member], [1, member]]}}]}}
