scenario: history-18-tie-breaker-of-the-last-quorate
description: The lowest configured node is down when the remaining nodes split. The lowest node of the last quorate partition breaks the tie (in 2012 the lowest node ever seen did, so neither side won).
tags: [regression, auto_tie_breaker]
cluster: {nodes: 6, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - crash: 1
    expect: {quorate: {2: true}}
  - partition: [[2, 3, 4], [5, 6]]
    expect:
      quorate: {5: false, 6: false, others: true}
      callbacks: {b: [{nodelist: {members: [2, 3, 4]}}, {quorum: {quorate: true}}]}
      split_brain: false
