# Each moment is another interleaving of heal and second split.
scenario: partition-split-during-a-sync
description: The network splits again while the healed partitions are still merging. Each node ends up in its final partition, and one side is quorate.
tags: [partitions, heal, sync, timing]
matrix:
  after: [0ms, 1ms, 10ms, 100ms, 200ms, 201ms, 202ms, 205ms, 210ms, 250ms, 400ms, 1s]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - trackstart: {node: 5, client: five, context: 5, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4, 5]]
    expect: {quorate: {1: false, 2: false, others: true}}
  - heal: all
  - name: the majority moves to the other side
    partition: [[1, 2, 3], [4, 5]]
    after: "${after}"
    expect:
      quorate: {4: false, 5: false, others: true}
      members: {4: [4, 5], 5: [4, 5], others: [1, 2, 3]}
      split_brain: false
      info: {1: {total_votes: 3, quorum: 3}, 4: {total_votes: 2, quorum: 3}}
      callbacks_include:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}]
        three: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}]
        five: [nodelist: {ring: {nodeid: 4}, members: [4, 5]}, quorum: {quorate: false, nodes: {1: dead, 2: dead, 3: dead, 4: member, 5: member}}]
  - heal: all
    expect: {quorate: {all: true}, members: [1, 2, 3, 4, 5]}
