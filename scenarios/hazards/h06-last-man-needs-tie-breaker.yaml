scenario: hazard-h06-last-man-needs-tie-breaker
description: last_man_standing scales down to two nodes. Going from two to one needs auto_tie_breaker; without it, the last node is inquorate.
tags: [H6, last_man_standing]
matrix:
  atb: [0, 1]
cluster: {nodes: 4, quorum: {last_man_standing: 1, last_man_standing_window: 5s, auto_tie_breaker: "${atb}"}}
totem: {token: 500ms, token_coefficient: 0ms}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - crash: 4
  - wait: 6s
    expect: {info: {1: {node_expected_votes: 3, quorum: 2}}}
  - crash: 3
  - wait: 6s
    expect: {quorate: {1: true, 2: true}, info: {1: {node_expected_votes: 2, quorum: 2}}}
  - crash: 2
    expect: {quorate: {1: "${atb}"}, callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: "${atb}"}}]}}
