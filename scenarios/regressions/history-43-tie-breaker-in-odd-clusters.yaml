scenario: history-43-tie-breaker-in-odd-clusters
description: Five nodes with auto_tie_breaker split two to three. Only the three are quorate, and without wait_for_all the tie breaker is disabled altogether (in 2015 both sides were quorate).
tags: [regression, auto_tie_breaker, setting]
matrix:
  wait_for_all: [0, 1]
cluster: {nodes: 5, quorum: {auto_tie_breaker: 1, wait_for_all: "${wait_for_all}"}}
steps:
  - start: all
    expect: {quorate: {all: true}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4, 5]]
    expect:
      quorate: {1: false, 2: false, others: true}
      split_brain: false
      callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}]}
---
scenario: history-43-odd-cluster-splits-evenly
description: Of five nodes without wait_for_all, one is down and the rest split evenly. The tie breaker is disabled, so neither half is quorate.
tags: [regression, auto_tie_breaker, H8, setting]
cluster: {nodes: 5, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {quorate: {all: true}, info: {1: {flags: [QUORATE]}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - crash: 5
    expect: {quorate: {1: true}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: false, 2: false, 3: false, 4: false}, split_brain: false}
---
scenario: history-43-no-tie-against-a-majority
description: In an even-sized cluster, the tie breaker's partition needs half of the votes. With fewer it is inquorate, even with the lowest ids.
tags: [regression, auto_tie_breaker]
cluster: {nodes: 6, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4, 5, 6]]
    expect: {quorate: {1: false, 2: false, 3: true, 6: true}, split_brain: false, callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}]}}
