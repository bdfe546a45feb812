scenario: quorum-server
description: Two nodes use corosync-qnetd as an arbiter. When they are partitioned, one stays quorate. When one crashes, the other stays quorate.
tags: [recipes]
cluster:
  nodes: [db1, db2]
  qnetd: true
  quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}
steps:
  - start: all
  - wait: 10s
    expect: {quorate: {all: true}}
  - partition: [[db1, qnetd], [db2, qnetd]]
  - wait: 30s
    expect: {quorate: {db1: true, db2: false}}
  - heal: all
  - wait: 30s
    expect: {quorate: {all: true}}
  - crash: db2
  - wait: 30s
    expect: {quorate: {db1: true}}
