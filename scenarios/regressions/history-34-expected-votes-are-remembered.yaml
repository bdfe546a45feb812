scenario: history-34-expected-votes-are-remembered
description: With expected_votes_tracking, detached nodes restart with the highest expected votes they have seen, and do not become quorate on their own (in 2014 they did, from the configured value). Quirk Q3 is off, because the real daemon fails to store the value.
tags: [regression, expected_votes_tracking, setting]
cluster: {nodes: 5, quorum: {expected_votes_tracking: 1, expected_votes: 2}, quirks: {tracking-not-stored: false, tracking-eats-expected: false}}
steps:
  - start: all
    expect: {info: {4: {node_expected_votes: 5, quorum: 3}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - partition: [[1, 2, 3], [4, 5]]
    expect: {quorate: {1: true, 4: false}}
  - stop: [4, 5]
  - name: their configuration expects only two votes
    start: [4, 5]
    expect: {quorate: {1: true, 4: false, 5: false}, info: {4: {node_expected_votes: 5, total_votes: 2, quorum: 3}}, split_brain: false}
