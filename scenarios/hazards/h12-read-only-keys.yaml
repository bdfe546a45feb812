scenario: hazard-h12-read-only-keys
description: Only votes, expected_votes and two_node change at run time. Reloaded values of wait_for_all, auto_tie_breaker, last_man_standing and expected_votes_tracking take effect only when a node restarts, and that node then differs from the others.
tags: [H12, H4, reload]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {wait_for_all: 1, auto_tie_breaker: 1, last_man_standing: 1, expected_votes_tracking: 1}}
    expect: {callbacks: {a: []}, info: {1: {node_expected_votes: 4, quorum: 3, flags: [QUORATE]}, 4: {flags: [QUORATE]}}}
  - name: no tie breaker
    partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: false}}
  - heal: all
  - crash: 4
  - start: 4
    expect: {info: {3: {flags: [QUORATE]}, 4: {flags: [QUORATE, WAIT_FOR_ALL, AUTO_TIE_BREAKER, LAST_MAN_STANDING]}}}
