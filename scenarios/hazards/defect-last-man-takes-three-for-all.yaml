scenario: defect-last-man-takes-three-for-all
description: Confirmed on real daemons (3.1.7). With last_man_standing and wait_for_all, as votequorum(5) requires, five nodes shrink to three. One of the three is isolated and then merges with the other two. It takes these three votes for the whole cluster and becomes quorate, as are the two nodes it left. No known hazard covers this; it violates I1 and I2.
tags: [defect, I1, I2, last_man_standing, wait_for_all, undecided]
cluster: {nodes: 5, quorum: {last_man_standing: 1, last_man_standing_window: 2s, wait_for_all: 1}}
totem: {token: 500ms, token_coefficient: 0ms}
choices: {} # the order of the sync decides which nodes become quorate
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - partition: [[1, 2, 3], [4, 5]]
    expect: {quorate: {4: false, 5: false, others: true}}
  - wait: 3s
    expect: {info: {1: {node_expected_votes: 3, quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}}
  - partition: [[1, 2], [3], [4, 5]]
    expect: {quorate: {1: true, 2: true, others: false}}
  - name: three votes, and node 3 still expects three
    partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {4: false, 5: false, others: true}
      info:
        3: {node_expected_votes: 3, total_votes: 3, quorum: 2}
        4: {node_expected_votes: 5, total_votes: 3, quorum: 3, flags: [WAIT_FOR_ALL, LAST_MAN_STANDING]}
      split_brain: true
      callbacks:
        c: [{nodelist: {context: 3, members: [3, 4, 5]}}, {quorum: {context: 3, quorate: true, nodes: {1: dead, 2: dead, 3: member, 4: member, 5: member}}}]
