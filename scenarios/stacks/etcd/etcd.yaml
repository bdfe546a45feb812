scenario: etcd-keeps-acknowledged-writes
description: Three members that start at the same moment keep every acknowledged write through a partition, a freeze and a crash.
tags: [programs, stack]
requires: {etcd-server: etcd, python3: python3}
cluster: {nodes: 3}
programs:
  etcd1: {node: 1, run: sh server.sh, boot: true}
  etcd2: {node: 2, run: sh server.sh, boot: true}
  etcd3: {node: 3, run: sh server.sh, boot: true}
  client1: {node: 1, run: python3 etcd_client.py write, boot: true}
  client2: {node: 2, run: python3 etcd_client.py write, boot: true}
steps:
  - start: {nodes: all, together: true}
    expect: {within: 10s, output: {client1: [writes acknowledged], client2: [writes acknowledged]}}
  - isolate: 1
  - name: the majority accepts writes
    wait: 5s
    expect: {output: {client2: [writes acknowledged, writes acknowledged]}}
  - heal: all
    expect: {within: 30s, output: {client1: [writes acknowledged]}}
  - freeze: 2
  - wait: 5s
    expect: {output: {client1: [writes acknowledged, writes acknowledged]}}
  - resume: 2
  - crash: 3
  - start: 3
  - wait: 5s
    expect: {exit: {etcd1: running, etcd2: running, etcd3: running}}
  - run: {node: 1, command: python3 etcd_client.py check}
    expect: {output: [none lost], exit: 0}
  - run: {node: 2, command: python3 etcd_client.py check}
    expect: {output: [none lost], exit: 0}
