scenario: history-51-tie-breaker-reevaluated
description: A cluster grows from two nodes to four by reload. The tie breaker is re-evaluated each time, so old and new nodes agree and an even split has one winner (in 2017 all nodes were fenced).
tags: [regression, reload, auto_tie_breaker, setting]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}]}
  - start: 3
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}]}
  - start: 4
    expect:
      info:
        1: {flags: [QUORATE, AUTO_TIE_BREAKER]}
        2: {flags: [QUORATE, AUTO_TIE_BREAKER]}
        3: {flags: [QUORATE, AUTO_TIE_BREAKER]}
        4: {flags: [QUORATE, AUTO_TIE_BREAKER]}
  - partition: [[1, 4], [2, 3]]
    expect: {quorate: {1: true, 4: true, 2: false, 3: false}, split_brain: false}
