scenario: history-54-wait-follows-two-node
description: A reload from three nodes to two with two_node switches wait_for_all on as well; after a restart neither node is quorate alone (in 2020 both halves were).
tags: [regression, reload, two_node, wait_for_all]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - stop: 3
  - reload: {quorum: {two_node: 1}, nodes: [{nodeid: 1}, {nodeid: 2}]}
    expect: {quorate: {1: true, 2: true}, info: {1: {flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}, 2: {flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}}
  - stop: [1, 2]
  - start: 2
    expect: {quorate: {2: false}}
  - start: 1
    expect: {quorate: {1: true, 2: true}}
