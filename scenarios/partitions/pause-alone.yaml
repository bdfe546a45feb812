# Recordings pause-alone, pause-alone-short, pause-cut-off.
scenario: partition-pause-alone
description: A lone daemon that is paused for longer than the token timeout loses its own token and forms a new ring. Its clients get the same state again.
tags: [partitions, pause, timing]
cluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}
totem: {transport: udpu, token: 600ms} # with knet, it may find the token in its socket
steps:
  - start: 1
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - pause: 1
  - resume: 1
    after: 400ms
    expect: {callbacks: {a: []}}
  - pause: 1
  - resume: 1
    after: 700ms
    expect: {callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: true, nodes: {1: member}}}]}}
