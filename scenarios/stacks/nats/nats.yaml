scenario: jetstream-keeps-acknowledged-messages
description: A stream with three replicas has each message that it has acknowledged. `votesim swarm` finds that an outage loses some.
tags: [programs, stack]
requires: {nats-server: nats-server, python3: python3}
cluster: {nodes: 3}
programs:
  nats: {node: all, run: sh server.sh, boot: true}
steps:
  - start: {nodes: all, together: true}
  - run: {node: 1, command: python3 nats_client.py write}
    expect: {output: [messages acknowledged], exit: 0}
  - wait: 5s
  - run: {node: 1, command: python3 nats_client.py check}
    expect: {output: [none lost], exit: 0}
