scenario: history-41-two-node-and-tie-breaker
description: two_node is disabled if auto_tie_breaker is set, so a split of two nodes has one winner (in 2015 both applied at once). The wait_for_all implied by two_node remains on.
tags: [regression, two_node, auto_tie_breaker, setting]
cluster: {nodes: 2, quorum: {two_node: 1, auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {quorate: {all: true}, info: {1: {quorum: 2, flags: [QUORATE, WAIT_FOR_ALL, AUTO_TIE_BREAKER]}}}
  - trackstart: {node: 2, client: b, flags: [CHANGES_ONLY]}
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}, split_brain: false, callbacks: {b: [{nodelist: {members: [2]}}, {quorum: {quorate: false}}]}}
