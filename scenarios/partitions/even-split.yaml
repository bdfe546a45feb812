scenario: partition-even-split
description: Without a tie breaker, both halves of an even split are inquorate, because half of the votes is not a majority. One more vote makes either side quorate.
tags: [partitions, majority, even, unchecked-callbacks]
cluster:
  nodes: 4
steps:
  - start: all
    expect: {info: {1: {highest_expected: 4, quorum: 3}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 4, client: four, context: 4, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4]]
    expect:
      quorate: {all: false}
      info: {1: {total_votes: 2, quorum: 3}, 4: {total_votes: 2, quorum: 3}}
      callbacks:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2]}, quorum: {quorate: false}]
        four: [nodelist: {ring: {nodeid: 3}, members: [3, 4]}, quorum: {quorate: false}]
  - name: node 1 changes sides
    partition: [[2], [1, 3, 4]]
    expect:
      quorate: {2: false, others: true}
      members: {1: [1, 3, 4], 2: [2]}
      split_brain: false
  - name: and back again
    partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: false}}
  - name: a node lost on one side does not help the other
    crash: 3
    expect:
      quorate: {1: false, 2: false, 4: false}
      info: {1: {total_votes: 2, quorum: 3}}
      callbacks: {one: [], four: [nodelist: {members: [4]}, quorum: {quorate: false}]}
  - heal: all
    expect:
      quorate: {1: true, 2: true, 4: true}
      members: {1: [1, 2, 4]}
