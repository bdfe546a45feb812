scenario: hazard-h04-different-files
description: One node is configured with fewer expected votes than the others. Started in isolation, it is quorate while they are too (votequorum(5) requires the same values on all nodes).
tags: [hazard, H4]
cluster: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3, quorum: {expected_votes: 1}}]}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - start: 3
    expect: {quorate: {all: true}}
  - name: the value learned from the others keeps it inquorate
    partition: [[1, 2], [3]]
    expect: {quorate: {1: true, 3: false}}
  - crash: 3
  - name: after a restart it uses its own file and is quorate
    start: 3
    expect: {quorate: {1: true, 2: true, 3: true}, split_brain: true}
---
scenario: hazard-h04-staggered-reload
description: two_node is reloaded on only one of two nodes. After a partition, that node is quorate and the other is not. There is no split brain, but only by luck.
tags: [H4, reload, two_node]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - reload: {quorum: {two_node: 1}, on: [1]}
    expect: {info: {1: {quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}, 2: {quorum: 2, flags: [QUORATE]}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}}
