scenario: history-19-joiner-adopts-expected-votes
description: Eight nodes shrink to three with last_man_standing and auto_tie_breaker. A node that restarts with the configured eight adopts the expected votes of the quorate members (in 2012 its eight spread, and no node was quorate).
tags: [regression, last_man_standing, auto_tie_breaker, H1]
cluster: {nodes: 8, quorum: {last_man_standing: 1, last_man_standing_window: 10s, auto_tie_breaker: 1}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - stop: [7, 8]
  - wait: 11s
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 6, total_votes: 6, quorum: 4}}}
  - name: half of the nodes remain, including the lowest
    crash: [4, 5, 6]
    expect: {quorate: {1: true, 2: true, 3: true}}
  - start: 4
    expect:
      quorate: {1: true, 2: true, 3: true, 4: true}
      info: {4: {total_votes: 4, quorum: 4, node_expected_votes: 6}, 1: {total_votes: 4, node_expected_votes: 6}}
      callbacks_include: {a: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {quorate: true}}]}
