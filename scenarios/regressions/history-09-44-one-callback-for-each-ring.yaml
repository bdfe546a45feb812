scenario: history-09-44-one-callback-for-each-ring
description: Each membership change delivers exactly one quorum callback, even if the quorate state is unchanged (in 2012 there was none) and for any number of nodes (in 2015 there was one per nodeinfo message).
tags: [regression, sync]
cluster: {nodes: 5}
steps:
  - start: [1, 2, 3, 4]
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - trackstart: {node: 4, client: d, flags: [CHANGES_ONLY], context: 4}
  - start: 5
    expect:
      callbacks_include:
        a: [{nodelist: {members: [1, 2, 3, 4, 5]}}, {quorum: {context: 1, quorate: true}}]
        d: [{nodelist: {members: [1, 2, 3, 4, 5]}}, {quorum: {context: 4, quorate: true}}]
  - crash: 5
    expect:
      callbacks:
        a: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {context: 1, quorate: true}}]
        d: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {context: 4, quorate: true}}]
