# What a program hears whose own daemon ends: nothing but LIBRARY.
scenario: flags-tracker-on-a-node-that-goes
description: Trackers on a node that stops or crashes get no last callback but a LIBRARY error, and their subscriptions do not come back with the daemon.
tags: [flags, trackstart, daemon-gone, no-connection]
matrix:
  # stop is a clean shutdown, after which the others see what they see of a crash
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
    expect: {callbacks: {a: [], b: [], c: [nodelist, quorum]}}
  # A client that has seen LIBRARY initializes anew at its next call.
  - name: so this is no second trackstart but a first one
    trackstart: {node: 3, client: b, context: 4, flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        a: []
        b:
          - nodelist: {context: 4, members: [1, 2, 3]}
          - quorum: {context: 4, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: and this stops nothing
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
