# A daemon that starts takes no connection before its first ring. Who calls waits, each
# call in its turn, also beside a thread of the same program that dispatches.
scenario: clients-trackstart-before-the-first-ring
description: A program tracks while its daemon starts, and dispatches in another thread. The thread gets the connection first; the trackstart is made and told all the same.
tags: [clients]
cluster:
  nodes: 1
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 3}
    after: 0s
  - dispatch: {node: 1, client: a, type: ALL}
    after: 50ms
  - expect:
      quorate: {1: true}
  - getinfo: {node: 1, client: a, of: 0}
    expect:
      reply: {error: OK, node_id: 1, total_votes: 1}
---
scenario: clients-dispatch-before-the-first-ring
description: The other way about, by a program that dispatches when it likes. What was queued is taken inside of that dispatch, never outside.
tags: [clients]
cluster:
  nodes: 1
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 3}
    after: 0s
  - dispatch: {node: 1, client: a, type: ALL}
    after: 0s
  - expect:
      quorate: {1: true}
---
scenario: clients-start-over-at-a-daemon-that-is-not-ready
description: A client whose daemon was stopped and starts again calls before there is a ring, and the daemon dies. The call meets LIBRARY, not BAD_HANDLE; the next one waits for a daemon again.
tags: [clients]
cluster:
  nodes: 2
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES]}
  - crash: 2
  - start: 2
    after: 9s
  - fd_get: {node: 2, client: a}
    after: 10ms
  - crash: 2
    after: 1ms
  - start: 2
  - context_set: {node: 2, client: a, context: 5}
    expect:
      reply: OK
---
scenario: clients-killed-after-library
description: A client that met LIBRARY for once still has its connection. When it is killed that goes with it, and nothing is queued there any more.
tags: [clients, no-connection]
cluster:
  nodes: 2
steps:
  - start: all
  - trackstart: {node: 2, client: b, flags: [CHANGES]}
  - fault: {node: 2, client: b, error: LIBRARY}
  - partition: [[2], [1]]
  - kill: {node: 2, client: b}
  - heal: all
    expect:
      callbacks: {b: []}
      quorate: {all: true}
