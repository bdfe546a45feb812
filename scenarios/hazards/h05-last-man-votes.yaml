scenario: hazard-h05-last-man-votes
description: last_man_standing requires one vote per node. A node with more disables it permanently on all nodes, and expected votes are not lowered.
tags: [H5, last_man_standing, setting]
cluster: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4, quorum_votes: 2}], quorum: {last_man_standing: 1, last_man_standing_window: 5s}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: [1, 2, 3]
    expect: {info: {1: {flags: [QUORATE, LAST_MAN_STANDING]}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - start: 4
    expect: {info: {1: {flags: [QUORATE]}, 2: {flags: [QUORATE]}, 4: {flags: [QUORATE]}}}
  - crash: 3
  - wait: 6s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 5, total_votes: 4, quorum: 3}}}
