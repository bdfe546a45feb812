# Recordings boot-apart-and-merge, boot-alone-each-and-merge.
scenario: partition-boot-apart-and-merge
description: Nodes that boot on two sides of a network partition form two clusters, of which only the majority is quorate. They merge when the network heals.
tags: [partitions, boot, merge]
cluster:
  nodes: 5
steps:
  - name: the network is partitioned before any node starts
    partition: [[1, 2], [3, 4, 5]]
  - start: all
    expect:
      quorate: {1: false, 2: false, others: true}
      members: {1: [1, 2], 3: [3, 4, 5]}
      split_brain: false
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
    expect:
      callbacks:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2]}
          - quorum: {quorate: false, nodes: [[2, member], [1, member]]} # the other nodes have never been seen
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES]}
    expect:
      callbacks:
        three:
          - nodelist: {ring: {nodeid: 3}, members: [3, 4, 5]}
          - quorum: {quorate: true, nodes: [[4, member], [5, member], [3, member]]}
  - heal: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3, 4, 5]
      callbacks_last:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3, 4, 5]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: member, 5: member}}]
        three:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3, 4, 5]}
          - quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: member, 5: member}}
---
scenario: partition-boot-alone-each-and-merge
description: Nodes that each boot in isolation are all inquorate. The first majority to form is quorate, and no node is ever reported dead.
tags: [partitions, boot, merge]
cluster:
  nodes: 3
steps:
  - partition: [[1], [2], [3]]
  - start: all
    expect: {quorate: {all: false}, members: {1: [1], 2: [2], 3: [3]}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - partition: [[1], [2, 3]]
    expect:
      quorate: {1: false, 2: true, 3: true}
      callbacks_last: {two: [nodelist: {ring: {nodeid: 2}, members: [2, 3]}, quorum: {quorate: true, nodes: {2: member, 3: member}}]}
  - heal: all
    expect:
      quorate: {all: true}
      callbacks_last: {two: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}]}
