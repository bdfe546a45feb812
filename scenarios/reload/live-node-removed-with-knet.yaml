scenario: reload-removes-a-live-node-with-knet
description: With knet, a running node that a reload removes forms its own ring, and loses quorum. It rejoins when all nodes list it again.
tags: [reload]
cluster: {nodes: 3}
totem: {transport: knet, token: 1s}
steps:
  - start: all
  - trackstart: {node: 3, client: app, flags: [CHANGES_ONLY]}
  - reload: {nodes: [1, 2]}
    expect:
      quorate: {3: false, others: true}
      callbacks: {app: [nodelist: {members: [3]}, quorum: {quorate: false}]}
  - reload: {nodes: 3}
    expect: {quorate: true, members: [1, 2, 3]}
