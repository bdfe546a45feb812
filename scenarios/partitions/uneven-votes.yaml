# Recording votes-uneven.
scenario: partition-uneven-votes
description: The majority is counted in votes, not nodes. One node with three votes outvotes three nodes with two votes in total, and a node without votes makes no difference.
tags: [partitions, votes, unchecked-callbacks]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 3}
    - {nodeid: 2, quorum_votes: 1}
    - {nodeid: 3, quorum_votes: 1}
    - {nodeid: 4, quorum_votes: 0}
steps:
  - start: all
    expect: {info: {4: {node_votes: 0, highest_expected: 5, total_votes: 5, quorum: 3}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: one against three
    partition: [[1], [2, 3, 4]]
    expect:
      quorate: {1: true, others: false}
      split_brain: false
      info: {1: {node_votes: 3, total_votes: 3, quorum: 3}, 3: {node_votes: 1, total_votes: 2, quorum: 3}}
      callbacks:
        one: [nodelist: {members: [1]}, quorum: {quorate: true, nodes: {1: member, 2: dead, 3: dead, 4: dead}}]
        three: [nodelist: {members: [2, 3, 4]}, quorum: {quorate: false, nodes: {1: dead, 2: member, 3: member, 4: member}}]
  - name: the node without votes changes sides, and nothing changes
    partition: [[1, 4], [2, 3]]
    expect:
      quorate: {1: true, 4: true, 2: false, 3: false}
      info: {1: {total_votes: 3}, 4: {node_votes: 0, total_votes: 3}}
  - heal: all
    expect: {quorate: {all: true}}
  - name: without the three-vote node, the rest are inquorate
    crash: 1
    expect:
      quorate: {2: false, 3: false, 4: false}
      callbacks: {three: [nodelist: {members: [2, 3, 4]}, quorum: {quorate: false}]}
