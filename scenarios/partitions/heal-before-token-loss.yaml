# Recording quick-heal-before-token. The partition is meant to have no effect.
scenario: partition-heal-before-token-loss
description: With udpu, a partition that heals before the token timeout causes no new ring and no callback, however the nodes were split.
tags: [partitions, heal, timing, inert-fault]
matrix:
  groups: [[[1, 2], [3]], [[1], [2], [3]]]
  after: [50ms, 3s]
cluster:
  nodes: 3
totem: {transport: udpu} # knet takes the links down, and the same members form a new ring
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - partition: "${groups}"
  - heal: all
    after: "${after}"
  - wait: 20s
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks: {one: [], three: []}
