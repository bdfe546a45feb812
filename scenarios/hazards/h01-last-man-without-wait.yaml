scenario: hazard-h01-last-man-without-wait
description: With last_man_standing but without wait_for_all, one partition lowers its expected votes while the other nodes form a majority of the configured votes. Both partitions are quorate.
tags: [hazard, H1, last_man_standing]
cluster: {nodes: 7, quorum: {last_man_standing: 1, last_man_standing_window: 10s}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - name: four nodes stay quorate, and expected votes drop to four
    partition: [[1, 2, 3, 4], [5, 6, 7]]
    expect: {quorate: {1: true, 5: false}}
  - wait: 11s
    expect: {quorate: {1: true, 5: false}, info: {1: {node_expected_votes: 4, quorum: 3}, 5: {node_expected_votes: 7, quorum: 4}}}
  - name: three of four stay quorate, and expected votes drop to three
    partition: [[1, 2, 3], [4], [5, 6, 7]]
  - wait: 11s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 3, quorum: 2}}}
  - name: node 4 joins the other partition, which then has four of seven
    partition: [[1, 2, 3], [4, 5, 6, 7]]
    expect: {quorate: {1: true, 2: true, 3: true, 4: true, 5: true, 6: true, 7: true}, split_brain: true}
---
scenario: hazard-h01-avoided
description: The same with wait_for_all, which votequorum(5) calls essential. The other partition waits for all nodes and stays inquorate.
tags: [H1, last_man_standing, wait_for_all]
cluster: {nodes: 7, quorum: {last_man_standing: 1, last_man_standing_window: 10s, wait_for_all: 1}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - partition: [[1, 2, 3, 4], [5, 6, 7]]
    expect: {quorate: {1: true, 5: false}}
  - wait: 11s
  - partition: [[1, 2, 3], [4], [5, 6, 7]]
  - wait: 11s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 3, quorum: 2}}}
  - name: node 4 must be restarted; see defect-last-man-takes-three-for-all.yaml
    crash: 4
  - start: 4
  - partition: [[1, 2, 3], [4, 5, 6, 7]]
    expect: {quorate: {1: true, 4: false, 5: false}, split_brain: false}
