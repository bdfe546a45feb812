scenario: partition-three-way-split
description: At most one of three partitions has a majority. If none has, no node is quorate until two partitions merge.
tags: [partitions, majority, three-way, unchecked-callbacks]
cluster:
  nodes: 7
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 7, client: seven, context: 7, flags: [CHANGES_ONLY]}
  - name: 4 of 7 are a majority, 2 and 1 are not
    partition: [[1, 2, 3, 4], [5, 6], [7]]
    expect:
      quorate: {1: true, 4: true, 5: false, 6: false, 7: false}
      split_brain: false
      info:
        1: {total_votes: 4, quorum: 4}
        5: {total_votes: 2, quorum: 4}
        7: {total_votes: 1, quorum: 4}
      callbacks:
        one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]
        seven: [nodelist: {members: [7]}, quorum: {quorate: false}]
  - heal: all
    expect: {quorate: {all: true}}
  - name: 3, 2 and 2; no majority anywhere
    partition: [[1, 4, 7], [2, 5], [3, 6]]
    expect:
      quorate: {all: false}
      members: {1: [1, 4, 7], 2: [2, 5], 3: [3, 6]}
      callbacks:
        one: [nodelist: {members: [1, 4, 7]}, quorum: {quorate: false}]
        seven: [nodelist: {members: [1, 4, 7]}, quorum: {quorate: false}]
  - name: two partitions merge; their 4 votes are a quorum without the largest partition
    partition: [[1, 4, 7], [2, 3, 5, 6]]
    expect:
      quorate: {1: false, 4: false, 7: false, others: true}
      members: {2: [2, 3, 5, 6]}
      # Nothing changed for the three.
      callbacks: {one: [], seven: []}
  - heal: all
    expect:
      quorate: {all: true}
      callbacks_include:
        one: [nodelist: {members: [1..7]}, quorum: {quorate: true}]
        seven: [nodelist: {members: [1..7]}, quorum: {quorate: true}]
