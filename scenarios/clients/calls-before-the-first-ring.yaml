# A starting daemon accepts no connection before its first ring. Calls block and are served
# in order, even while another thread of the same program dispatches.
scenario: clients-trackstart-before-the-first-ring
description: A program calls trackstart while its daemon starts, and dispatches in another thread. That thread gets the connection first; trackstart still completes and delivers its callbacks.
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
description: A program that dispatches manually calls trackstart and dispatch while its daemon starts. Queued callbacks are delivered only inside that dispatch call.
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
description: A client calls a restarted daemon before its first ring, and the daemon crashes again. The call returns CS_ERR_LIBRARY, not CS_ERR_BAD_HANDLE; the next call waits for a daemon again.
tags: [clients, refused-call]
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
description: A client that got CS_ERR_LIBRARY once still has its connection. Killing the client closes the connection, and nothing more is queued for it.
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
