scenario: history-52-59-joins-and-goes
description: A node joins a ring and crashes during the same sync. The others restart the sync without it and report no partial change (in 2017 and 2026 a service saw messages or members without a sync).
tags: [regression, sync]
matrix:
  after: [5ms, 20ms, 40ms, 60ms, 80ms, 100ms, 120ms, 140ms, 160ms, 200ms, 240ms, 280ms, 320ms, 360ms]
cluster: {nodes: 3}
totem: {token: 500ms, token_coefficient: 0ms}
network: {latency: 20ms}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - start: 3
  - crash: 3
    after: "${after}"
    expect: {quorate: {1: true, 2: true}, members: {1: [1, 2], 2: [1, 2]}, info: {1: {total_votes: 2, quorum: 2}}}
  - name: the cluster works normally afterwards
    start: 3
    expect:
      quorate: {all: true}
      callbacks_last: {a: [{nodelist: {context: 1, members: [1, 2, 3]}}, {quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}}]}
