# Recordings votes-all-zero-but-one, votes-zero-alone.
scenario: partition-nodes-without-votes
description: If one node has the only vote, the others are quorate only in its partition. Any number of nodes without votes is inquorate.
tags: [partitions, votes, unchecked-callbacks]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 1}
    - {nodeid: 2, quorum_votes: 0}
    - {nodeid: 3, quorum_votes: 0}
steps:
  - name: no vote, and one is needed
    start: [2, 3]
    expect:
      quorate: {2: false, 3: false}
      info: {2: {node_votes: 0, highest_expected: 1, total_votes: 0, quorum: 1}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - start: 1
    expect:
      quorate: {1: true, 2: true, 3: true}
      info: {2: {total_votes: 1, quorum: 1}}
      callbacks_include: {two: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
  - partition: [[1], [2, 3]]
    expect:
      quorate: {1: true, 2: false, 3: false}
      callbacks: {two: [nodelist: {members: [2, 3]}, quorum: {quorate: false}]}
  - partition: [[1, 2], [3]]
    expect:
      quorate: {1: true, 2: true, 3: false}
      split_brain: false
  - crash: 1
    expect:
      quorate: {2: false}
      callbacks: {two: [nodelist: {members: [2]}, quorum: {quorate: false, nodes: {1: dead, 2: member, 3: dead}}]}
