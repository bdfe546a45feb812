scenario: lowered-expected-votes
description: An administrator lowers the expected votes of a cut-off pair, while the other three nodes still run.
cluster: {nodes: 5}
steps:
  - start: {nodes: all, together: true}
  - trackstart: {node: 2, client: app, flags: CS_TRACK_CHANGES}
  - partition: [[1, 3, 5], [2, 4]]
    expect: {quorate: {1: true, 2: false}}
  - setexpected: {node: 2, votes: 2}
    expect: {split_brain: false}
  - wait: 30s
  - heal: all
