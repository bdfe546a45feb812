scenario: trackstart-library-starts-over
description: CS_ERR_LIBRARY from trackstart means that the connection is gone. The client reconnects, tracks again, and misses no later change.
tags: [errors, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - fault: {node: 2, client: a, call: trackstart, error: LIBRARY}
  - trackstart: {node: 2, client: a, flags: [CURRENT, CHANGES], context: 5}
    expect: {reply: LIBRARY, callbacks: {a: []}}
  - name: the client reconnects
    trackstart: {node: 2, client: a, flags: [CURRENT, CHANGES], context: 6}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 6, members: [1, 2, 3]}
          - quorum: {context: 6, quorate: true, nodes: [[1, member], [3, member], [2, member]]}
  - stop: 1
    expect:
      callbacks:
        a:
          - nodelist: {context: 6, ring: {nodeid: 2}, members: [2, 3]}
          - quorum: {context: 6, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}
