scenario: history-17-expected-votes-override
description: quorum.expected_votes overrides the nodelist's sum, in either direction (in 2012 the larger of the two was used).
tags: [regression, configuration, setting]
cluster: {nodes: 5, quorum: {expected_votes: 3}}
steps:
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}, info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2}}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
---
scenario: history-17-expected-votes-override-up
description: The same with a value above the nodelist's sum.
tags: [regression, configuration, setting]
cluster: {nodes: 3, quorum: {expected_votes: 7}}
steps:
  - start: all
    expect: {quorate: {all: false}, info: {1: {node_expected_votes: 7, total_votes: 3, quorum: 4}}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: false}}]}}
