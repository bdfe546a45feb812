scenario: dispatch-meets-the-transport
description: A transport error during dispatch is returned to the caller and leaves the queue intact. The next dispatch delivers everything, in order.
tags: [errors, dispatch]
matrix:
  error: [INTERRUPT, NO_MEMORY, ACCESS, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, NOT_EXIST, EXIST]
  type: [ALL, ONE_NONBLOCKING, ONE, BLOCKING]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 1}
  - crash: 3
  - fault: {node: 1, client: a, call: dispatch, error: "${error}"}
  - dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: {error: "${error}", dispatched: 0}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 4}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
---
scenario: dispatch-takes-a-bad-handle-for-the-end
description: If the transport fails with CS_ERR_BAD_HANDLE, dispatch hides the error and returns CS_OK, as libvotequorum does. The queue stays intact.
tags: [errors, dispatch]
matrix:
  type: [ALL, ONE_NONBLOCKING, ONE, BLOCKING]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 1}
  - fault: {node: 1, client: a, call: dispatch, error: BAD_HANDLE}
  - dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: {error: OK, dispatched: 0}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: ALL}
    expect: {reply: {error: OK, dispatched: 2}, callbacks: {a: [nodelist, quorum]}}
---
scenario: dispatch-tries-again
description: A client that dispatches automatically gets an error and dispatches again. It still gets every change exactly once.
tags: [errors, dispatch]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - fault: {node: 1, client: a, call: dispatch, error: "${error}"}
  - crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
  - start: 3
    expect:
      callbacks_include:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true}
