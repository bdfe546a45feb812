scenario: dispatch-types-refused
description: An invalid dispatch type returns CS_ERR_INVALID_PARAM, and ONE_NONBLOCKING on an empty queue returns CS_ERR_TRY_AGAIN. Neither loses a callback.
tags: [errors, dispatch]
matrix:
  type: [0, 5, 6, 99, 4294967295]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 1}
  - dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: {error: INVALID_PARAM, dispatched: 0}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {a: [{nodelist: {context: 1, members: [1, 2]}}]}}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {a: [{quorum: {context: 1, quorate: true}}]}}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: {error: TRY_AGAIN, dispatched: 0}, callbacks: {a: []}}
  - name: on an empty queue too
    dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: INVALID_PARAM}
  - crash: 2
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 2}
      callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: false}}]}
