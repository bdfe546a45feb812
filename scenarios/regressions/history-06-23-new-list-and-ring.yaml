scenario: history-06-23-new-list-and-ring
description: When a node leaves and quorum is lost, both callbacks carry the new members and the new ring id (in 2009 they carried the old list, in 2012 the old ring id).
tags: [regression, sync]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
    expect: {callbacks: {c: [{nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
  - crash: 1
    expect:
      callbacks: {c: [{nodelist: {ring: {nodeid: 2}, members: [2, 3]}}, {quorum: {quorate: true, nodes: [[1, dead], [2, member], [3, member]]}}]}
  - stop: 2
    expect: {callbacks: {c: [{nodelist: {ring: {nodeid: 3}, members: [3]}}, {quorum: {quorate: false, nodes: [[1, dead], [2, dead], [3, member]]}}]}}
