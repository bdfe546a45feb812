scenario: history-05-expected-votes-rise
description: When more votes join than are expected, expected votes rise to the total and trackers are notified (in 2009 they stayed too low).
tags: [regression, setting, undecided]
cluster: {nodes: [{nodeid: 1}, {nodeid: 2, quorum_votes: 3}, {nodeid: 3, quorum_votes: 2}], quorum: {expected_votes: 3}}
choices: {} # in other orders, node 1 adopts the new value from a quorate node, without a callback
steps:
  - start: 1
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - start: 2
    expect:
      info: {1: {node_expected_votes: 4, total_votes: 4, quorum: 3}}
      callbacks: {a: [{nodelist: {members: [1, 2]}}, {expected_votes: {context: 1, expected_votes: 4}}, {quorum: {quorate: true}}]}
  - start: 3
    expect:
      info: {1: {node_expected_votes: 6, total_votes: 6, quorum: 4}, 3: {node_expected_votes: 6, quorum: 4}}
      callbacks_include: {a: [{nodelist: {members: [1, 2, 3]}}, {expected_votes: {expected_votes: 6}}, {quorum: {quorate: true}}]}
  - crash: 3
    expect: {quorate: {1: true, 2: true}, info: {1: {node_expected_votes: 6, total_votes: 4, quorum: 4}}}
