scenario: daemon-not-running
description: A client that connects before its daemon has started gets CS_ERR_LIBRARY, and is served once the daemon runs.
tags: [errors, no-connection]
cluster: {nodes: 3}
steps:
  - start: [1, 2]
  - initialize: {node: 3, client: early}
    expect: {reply: LIBRARY}
  - start: 3
    expect: {callbacks: {early: []}}
  - trackstart: {node: 3, client: early, flags: [CHANGES], context: 3}
    expect:
      reply: OK
      callbacks:
        early:
          - nodelist: {context: 3, members: [1, 2, 3]}
          - quorum: {context: 3, quorate: true, nodes: [[1, member], [2, member], [3, member]]}
  - crash: [1, 2]
    expect:
      callbacks:
        early:
          - nodelist: {members: [3]}
          - quorum: {quorate: false, nodes: [[1, dead], [2, dead], [3, member]]}
