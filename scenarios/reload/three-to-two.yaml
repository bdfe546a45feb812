scenario: reload-three-to-two
description: A cluster shrinks from three nodes to two with two_node. That enables wait_for_all, so neither node is quorate when it restarts alone (recording reload-three-to-two-with-two-node).
tags: [reload, two_node, wait_for_all]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - stop: 3
  - name: remove node 3 and set two_node
    reload: {quorum: {two_node: 1}, nodes: [{nodeid: 1}, {nodeid: 2}]}
    expect:
      quorate: {1: true, 2: true}
      info: {1: {node_expected_votes: 2, total_votes: 2, quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}, 2: {node_expected_votes: 2, quorum: 1}}
      callbacks_include: {a: [{expected_votes: {context: 1, expected_votes: 2}}]}
  - crash: 2
    expect: {quorate: {1: true}, callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: true, nodes: [[2, dead], [3, dead], [1, member]]}}]}}
  - crash: 1
  - start: 1
    expect: {quorate: {1: false}}
  - crash: 1
  - start: 2
    expect: {quorate: {2: false}, info: {2: {quorum: 1, total_votes: 1, flags: [TWONODE, WAIT_FOR_ALL]}}}
  - name: both nodes are up
    start: 1
    expect: {quorate: {1: true, 2: true}}
