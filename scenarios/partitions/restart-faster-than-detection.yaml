# Recordings restart-quick, restart-quick-lowest. The token timeout of three nodes is 3650 ms.
scenario: partition-restart-faster-than-detection
description: A node that crashes and restarts within the token timeout is never reported dead. The others see one new ring with the same members, and keep quorum.
tags: [partitions, crash, restart, timing]
matrix:
  node: [1, 3] # the lowest, which is the ring representative, and another
  after: [500ms, 2s]
cluster:
  nodes: 3
choices: {} # in other orders, the survivors form a ring before the restarted node joins
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - wait: 2s # peers ignore a daemon that restarts just after it has joined
  - crash: "${node}"
  - start: "${node}"
    after: "${after}"
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks:
        two:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}
