scenario: partition-minority-loses-quorum
description: An isolated node loses quorum while the majority keeps it, and healing restores one quorate cluster. This is the basic purpose of votequorum.
tags: [partitions, majority]
cluster:
  nodes: 3
steps:
  - start: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: the highest node is isolated
    partition: [[1, 2], [3]]
    expect:
      quorate: {1: true, 2: true, 3: false}
      members: {1: [1, 2], 2: [1, 2], 3: [3]}
      split_brain: false
      info:
        1: {total_votes: 2, quorum: 2, highest_expected: 3, flags: [QUORATE]}
        3: {total_votes: 1, quorum: 2, highest_expected: 3, flags: []}
      callbacks:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2]}
          - quorum: {quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
        three:
          - nodelist: {ring: {nodeid: 3}, members: [3]}
          - quorum: {quorate: false, nodes: [[1, dead], [2, dead], [3, member]]}
  - heal: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks_last:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {quorate: true, nodes: [[2, member], [3, member], [1, member]]}
        three:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {quorate: true, nodes: [[1, member], [2, member], [3, member]]}
  - name: the lowest node is isolated, so the majority gets a new ring representative
    partition: [[1], [2, 3]]
    expect:
      quorate: {1: false, 2: true, 3: true}
      split_brain: false
      callbacks:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1]}
          - quorum: {quorate: false, nodes: {1: member, 2: dead, 3: dead}}
        three:
          - nodelist: {ring: {nodeid: 2}, members: [2, 3]}
          - quorum: {quorate: true, nodes: {1: dead, 2: member, 3: member}}
  - heal: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
