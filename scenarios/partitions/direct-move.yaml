# Recording split-direct-move. Whether the two sides first form intermediate rings or form
# the final rings at once varies from run to run, so only the guaranteed callbacks are checked.
scenario: partition-direct-move
description: A node moves directly from one partition to the other and takes the majority with it. Both sides are quorate until the side it left notices; once the cluster has settled, only one is.
tags: [partitions, direct-move]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - trackstart: {node: 5, client: five, context: 5, flags: [CHANGES_ONLY]}
  - partition: [[1, 2, 3], [4, 5]]
    expect:
      quorate: {4: false, 5: false, others: true}
      callbacks:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true}]
        three: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true}]
        five: [nodelist: {ring: {nodeid: 4}, members: [4, 5]}, quorum: {quorate: false}]
  - name: node 3 moves
    partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {1: false, 2: false, others: true}
      members: {1: [1, 2], 3: [3, 4, 5]}
      split_brain: false
      callbacks:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2]}, quorum: {quorate: false, nodes: {1: member, 2: member, 3: dead, 4: dead, 5: dead}}]
      callbacks_include:
        three: [nodelist: {ring: {nodeid: 3}, members: [3, 4, 5]}, quorum: {quorate: true, nodes: {1: dead, 2: dead, 3: member, 4: member, 5: member}}]
        five: [nodelist: {ring: {nodeid: 3}, members: [3, 4, 5]}, quorum: {quorate: true, nodes: {1: dead, 2: dead, 3: member, 4: member, 5: member}}]
  - name: nodes 2 and 3 trade places
    partition: [[1, 3], [2, 4, 5]]
    expect:
      quorate: {1: false, 3: false, others: true}
      members: {1: [1, 3], 2: [2, 4, 5]}
      split_brain: false
      callbacks_include:
        one: [nodelist: {members: [1, 3]}, quorum: {quorate: false}]
        three: [nodelist: {members: [1, 3]}, quorum: {quorate: false}]
        five: [nodelist: {members: [2, 4, 5]}, quorum: {quorate: true}]
  - heal: all
    expect: {quorate: {all: true}, members: [1, 2, 3, 4, 5]}
