scenario: lost-quorum-server
description: The quorum server is down when a node crashes.
cluster:
  nodes: [db1, db2]
  qnetd: true
  quorum: {device: {model: net, votes: 1}}
steps:
  - start: all
  - trackstart: {node: db1, client: app, flags: CS_TRACK_CHANGES}
  - kill: qnetd
    expect: {quorate: true}
  - wait: 1m
  - crash: db2
    expect:
      quorate: {db1: true}
      callbacks: {app: [nodelist: {members: [db1]}, quorum: {quorate: true}]}
  - start: qnetd
