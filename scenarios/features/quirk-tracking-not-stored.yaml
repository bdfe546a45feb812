# Q3 alone. Without a stored value the nodelist's 3 are expected after a restart.
scenario: quirk-tracking-not-stored
description: The daemon never updates its file of tracked expected votes, so a raised value is lost when all nodes restart.
tags: [features, quirk, expected-votes-tracking, tracking-not-stored]
cluster:
  nodes: 3
  quorum: {expected_votes_tracking: 1}
steps:
  - start: all
  - setexpected: {node: 1, client: admin, votes: 4}
    expect: {reply: OK, info: {1: {highest_expected: 4, quorum: 3}}}
  - crash: [1, 2, 3]
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 3, total_votes: 2, quorum: 2}}}
  - trackstart: {node: 1, client: one, flags: [CURRENT]}
    expect: {callbacks: {one: [nodelist, quorum: {quorate: true}]}}
---
scenario: quirk-tracking-not-stored-off
description: Without the quirk the raised expected votes are restored, so two of the three nodes are no longer enough.
tags: [features, quirk, expected-votes-tracking, tracking-not-stored]
cluster:
  nodes: 3
  quorum: {expected_votes_tracking: 1}
  quirks: {tracking-not-stored: false}
steps:
  - start: all
  - setexpected: {node: 1, client: admin, votes: 4}
    expect: {reply: OK, info: {1: {highest_expected: 4, quorum: 3}}}
  - crash: [1, 2, 3]
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}, info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - trackstart: {node: 1, client: one, flags: [CURRENT]}
    expect: {callbacks: {one: [nodelist, quorum: {quorate: false}]}}
