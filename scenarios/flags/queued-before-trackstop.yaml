# Notifications wait in the connection until the program dispatches.
scenario: flags-queued-before-trackstop
description: Callbacks queued before trackstop are still delivered afterwards, in order and with the old context. A program must be ready for callbacks after it stops tracking.
tags: [flags, trackstop, dispatch]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: [CHANGES], dispatch: manual}
    expect: {reply: OK, callbacks: {a: []}}
  - crash: 3
    expect: {callbacks: {a: []}}
  - setexpected: {node: 2, client: admin, votes: 2}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK, callbacks: {a: []}}
  - name: this change is not queued
    start: 3
  - name: one at a time
    dispatch: {node: 1, client: a, type: ONE}
    expect:
      reply: {error: OK, dispatched: 1}
      callbacks: {a: [nodelist: {context: 1, members: [1, 2, 3]}]}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect:
      reply: {error: OK, dispatched: 1}
      callbacks: {a: [quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: member}}]}
  - name: then the rest, in order
    dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 3}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: dead}}
          - expected_votes: {context: 1, expected_votes: 2}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: {error: TRY_AGAIN, dispatched: 0}, callbacks: {a: []}}
  - name: a second subscription starts with an empty queue
    trackstart: {node: 1, client: a, context: 2, flags: [CHANGES_ONLY]}
    expect: {reply: OK}
  - stop: 2
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 2}
      callbacks:
        a:
          - nodelist: {context: 2, members: [1, 3]}
          - quorum: {context: 2, quorate: true, nodes: {1: member, 2: dead, 3: member}}
