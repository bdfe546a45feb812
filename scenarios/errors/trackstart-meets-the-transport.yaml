scenario: trackstart-meets-the-transport
description: When trackstart fails with any transport error, nothing is tracked or queued. The retry succeeds, and the client then gets every callback.
tags: [errors, tracking]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: steady, flags: [CHANGES], context: 1}
  - fault: {node: 1, client: a, call: trackstart, error: "${error}"}
  - name: the transport fails
    trackstart: {node: 1, client: a, flags: [CHANGES], context: 7}
    expect: {reply: "${error}", callbacks: {a: [], steady: []}}
  - name: so a change delivers no callback either
    crash: 3
    expect:
      callbacks:
        a: []
        steady:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
  - name: there is no tracker to stop
    trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - name: the retry starts tracking
    trackstart: {node: 1, client: a, flags: [CHANGES], context: 7}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 7, ring: {nodeid: 1}, members: [1, 2]}
          - quorum: {context: 7, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
        steady: []
  - crash: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 7, members: [1]}
          - quorum: {context: 7, quorate: false, nodes: [[2, dead], [3, dead], [1, member]]}
        steady:
          - nodelist: {context: 1, members: [1]}
          - quorum: {context: 1, quorate: false, nodes: [[2, dead], [3, dead], [1, member]]}
