# Three nodes: the effective token timeout is 3000 + 650 ms (corosync.conf(5), token_coefficient).
scenario: partition-pause-shorter-than-token
description: With udpu, a daemon that is paused for less than the token timeout is not declared dead, so there is no new ring and no callback.
tags: [partitions, pause, timing]
matrix:
  for: [100ms, 1s, 3s]
cluster:
  nodes: 3
totem: {transport: udpu} # knet takes the links down, and the same members form a new ring
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - pause: 3
  - resume: 3
    after: "${for}"
  - wait: 20s
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks: {one: [], three: []}
  - name: the resumed node works normally
    setexpected: {node: 3, client: admin, votes: 4}
    expect:
      reply: OK
      callbacks:
        one: [expected_votes: {expected_votes: 4}]
        three: [expected_votes: {expected_votes: 4}]
