scenario: history-01-getinfo-expected-votes
description: getinfo returns the expected votes of the queried node, at startup and after every change (in 2009 it returned a different number).
tags: [regression, getinfo, setting]
cluster: {nodes: 3, quorum: {expected_votes: 7}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: {error: OK, node_id: 1, node_votes: 1, node_expected_votes: 7, highest_expected: 7, total_votes: 3, quorum: 4, flags: []}}
  - setexpected: {node: 1, client: a, votes: 5}
    expect: {reply: OK}
  - getinfo: {node: 2, client: b, of: 0}
    expect: {reply: {error: OK, node_id: 2, node_expected_votes: 5, highest_expected: 5, total_votes: 3, quorum: 3, flags: [QUORATE]}}
---
scenario: history-01-own-and-highest-differ
description: If a rejoined member expects more votes than this node, getinfo reports this node's value and the highest value separately (recording downscale-5, step 11).
tags: [regression, getinfo, allow_downscale, H2]
cluster: {nodes: 5, quorum: {allow_downscale: 1}}
choices: {} # in other orders, one node adopts the value of the other
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - stop: 5
  - stop: 4
  - stop: 3
    expect: {info: {1: {node_expected_votes: 2, total_votes: 2, quorum: 3}}}
  - start: 3
    expect: {quorate: {1: true, 2: true, 3: true}}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: {error: OK, node_expected_votes: 3, highest_expected: 5, total_votes: 3, quorum: 3, flags: [QUORATE, ALLOW_DOWNSCALE]}}
  - getinfo: {node: 3, client: c, of: 0}
    expect: {reply: {error: OK, node_expected_votes: 5, highest_expected: 5, total_votes: 3, quorum: 3}}
