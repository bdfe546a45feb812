scenario: history-40-tie-breaker-defaults-to-lowest
description: auto_tie_breaker without auto_tie_breaker_node means the lowest id (in 2015 it was silently off).
tags: [regression, auto_tie_breaker]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {info: {1: {flags: [QUORATE, AUTO_TIE_BREAKER]}}}
  - trackstart: {node: 4, client: d, flags: [CHANGES_ONLY]}
  - partition: [[1, 4], [2, 3]]
    expect: {quorate: {1: true, 2: false, 3: false, 4: true}, split_brain: false, callbacks: {d: [{nodelist: {members: [1, 4]}}, {quorum: {quorate: true}}]}}
