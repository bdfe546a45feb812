scenario: history-16-two-node-boots-apart
description: With two_node, nodes that boot in separate partitions wait for each other, because two_node enables wait_for_all (in 2012 each was quorate alone and they raced to fence).
tags: [regression, two_node, wait_for_all]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: 1
    expect: {quorate: {1: false}, info: {1: {quorum: 1, total_votes: 1, flags: [TWONODE, WAIT_FOR_ALL]}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - start: 2
    expect: {quorate: {all: true}, callbacks_include: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - crash: [1, 2]
  - name: the other node is not quorate alone either
    start: 2
    expect: {quorate: {2: false}, info: {2: {quorum: 1, total_votes: 1, flags: [TWONODE, WAIT_FOR_ALL]}}}
  - start: 1
    expect: {quorate: {all: true}}
---
scenario: history-16-explicit-no-wait
description: An explicit wait_for_all of 0 is honoured, so each node is quorate alone at once, as votequorum(5) warns (hazard H3).
tags: [regression, two_node, H3]
cluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}
steps:
  - start: 1
    expect: {quorate: {1: true}, info: {1: {quorum: 1, total_votes: 1, flags: [TWONODE, QUORATE]}}}
  - trackstart: {node: 1, client: a, flags: [CURRENT], context: 1}
    expect: {callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: true}}]}}
