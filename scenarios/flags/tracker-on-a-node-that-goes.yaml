# A program whose own daemon exits gets only CS_ERR_LIBRARY.
scenario: flags-tracker-on-a-node-that-goes
description: Trackers on a node that stops or crashes get no final callback, only CS_ERR_LIBRARY. Their subscriptions are not restored when the daemon restarts.
tags: [flags, trackstart, daemon-gone, no-connection]
matrix:
  # stop is a clean shutdown, which looks like a crash to the other nodes
  how: [stop, crash]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 3, client: a, context: 1, flags: [CHANGES]}
    expect: {reply: OK}
  - trackstart: {node: 3, client: b, context: 2, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: c, context: 3, flags: [CHANGES_ONLY]}
  - "${how}": 3
    expect:
      members: {1: [1, 2], 2: [1, 2]}
      callbacks:
        a: []
        b: []
        c:
          - nodelist: {context: 3, members: [1, 2]}
          - quorum: {context: 3, quorate: true, nodes: {1: member, 2: member, 3: dead}}
  - trackstop: {node: 3, client: a}
    expect: {reply: LIBRARY}
  - name: the daemon is back, the subscriptions are not
    start: 3
    expect: {callbacks: {a: [], b: []}, callbacks_include: {c: [nodelist: {members: [1, 2, 3]}, quorum]}}
  # A client that got CS_ERR_LIBRARY reconnects at its next call.
  - name: so this is the first trackstart of a new connection
    trackstart: {node: 3, client: b, context: 4, flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        a: []
        b:
          - nodelist: {context: 4, members: [1, 2, 3]}
          - quorum: {context: 4, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: and this connection has no tracker to stop
    trackstop: {node: 3, client: a}
    expect: {reply: NOT_EXIST}
  - crash: 1
    expect:
      callbacks:
        a: []
        b:
          - nodelist: {context: 4, ring: {nodeid: 2}, members: [2, 3]}
          - quorum: {context: 4, quorate: true, nodes: {1: dead, 2: member, 3: member}}
        c: []
