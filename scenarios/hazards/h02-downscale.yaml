scenario: hazard-h02-downscale
description: With allow_downscale, nodes leave cleanly and the few that remain stay quorate. The nodes that left then form a second quorate partition with a majority of the configured votes (votequorum(5) calls the feature incomplete and unsupported).
tags: [hazard, H2, allow_downscale, setting]
cluster: {nodes: 5, quorum: {allow_downscale: 1, expected_votes: 2}, quirks: {tracking-eats-expected: false}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - stop: 5
  - stop: 4
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2}}}
  - name: two of three
    partition: [[1, 2], [3, 4, 5]]
    expect: {quorate: {1: true, 2: true, 3: false}}
  - name: the stopped nodes restart and join node 3, which expects only three votes
    start: [4, 5]
    expect: {quorate: {1: true, 2: true, 3: true, 4: true, 5: true}, split_brain: true}
