scenario: redis-sentinel-failover
description: Sentinel replaces a crashed master, and no acknowledged write is lost. `votesim swarm` finds faults that lose some.
tags: [programs, stack]
requires: {redis-server: redis-server, redis-sentinel: redis-sentinel, python3: python3}
cluster: {nodes: 3}
programs:
  redis1: {node: 1, run: sh server.sh, boot: true}
  redis2: {node: 2, run: sh server.sh, boot: true}
  redis3: {node: 3, run: sh server.sh, boot: true}
  sentinel1: {node: 1, run: sh sentinel.sh, boot: true}
  sentinel2: {node: 2, run: sh sentinel.sh, boot: true}
  sentinel3: {node: 3, run: sh sentinel.sh, boot: true}
  client1: {node: 1, run: python3 redis_client.py write, boot: true}
  client2: {node: 2, run: python3 redis_client.py write, boot: true}
steps:
  - start: all
  - name: the replicas copy the master, and the sentinels find them
    wait: 15s
  - wait: 5s
  - name: the first master crashes
    crash: 1
  - wait: 10s
    expect: {within: 1m, output: {client2: [writes acknowledged]}}
  - start: 1
  - wait: 30s
    expect:
      exit: {redis1: running, redis2: running, redis3: running, sentinel1: running, sentinel2: running, sentinel3: running}
  - run: {node: 1, command: python3 redis_client.py check}
    expect: {output: [none lost], exit: {client1: running}}
  - run: {node: 2, command: python3 redis_client.py check}
    expect: {output: [none lost]}
