scenario: history-58-restart-before-detection
description: A node crashes and restarts before the token times out. The others get one new ring with the same members; only the ring id shows that something happened.
tags: [regression, restart]
cluster: {nodes: 3}
totem: {token: 5s}
choices: {} # in other orders, the survivors form a ring before the restarted node joins
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {callbacks: {a: [{nodelist: {ring: {nodeid: 1, seq: 13}, members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
  - wait: 2s # peers ignore a daemon that restarts just after it has joined
  - crash: 3
  - start: 3
    after: 500ms
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks: {a: [{nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}}, {quorum: {quorate: true, nodes: [[2, member], [3, member], [1, member]]}}]}
