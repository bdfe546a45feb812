scenario: history-14-lms-at-the-edge
description: last_man_standing with auto_tie_breaker scales down from two nodes to one. The timer is armed at quorum, and below it if the lowest node is present (in 2012 it was not).
tags: [regression, last_man_standing, auto_tie_breaker, H1]
cluster: {nodes: 4, quorum: {last_man_standing: 1, last_man_standing_window: 10s, auto_tie_breaker: 1}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - crash: 4
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 4, quorum: 3}}}
  - wait: 11s
    expect: {info: {1: {node_expected_votes: 3, quorum: 2}}}
  - crash: 3
  - wait: 11s
    expect: {quorate: {1: true, 2: true}, info: {1: {node_expected_votes: 2, quorum: 2}}}
  - name: the tie breaker keeps the last node quorate
    crash: 2
    expect: {quorate: {1: true}}
  - wait: 11s
    expect: {quorate: {1: true}, info: {1: {node_expected_votes: 1, total_votes: 1, quorum: 1}}}
