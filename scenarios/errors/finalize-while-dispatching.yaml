# votequorum_finalize(3): "No more callbacks will be dispatched from the votequorum_dispatch function". A dispatch
# that is blocked in another thread is not woken by it, and keeps waiting: see quirk dispatch-outlives-finalize and the
# recordings client-finalize-while-*.
scenario: finalize-does-not-wake-a-dispatch
description: A program finalizes its handle while another thread is blocked in dispatch. Every other call returns CS_ERR_BAD_HANDLE at once; the dispatch delivers exactly one more callback and then returns CS_ERR_BAD_HANDLE.
tags: [errors, dispatch, finalize, quirk, dispatch-outlives-finalize, no-connection]
matrix: {type: [BLOCKING, ONE]}
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: stays, flags: [CHANGES_ONLY], context: 1}
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES_ONLY], context: 2}
  - dispatch: {node: 1, client: a, type: "${type}"}
  - finalize: {node: 1, client: a}
    expect: {reply: OK}
  - finalize: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - getinfo: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: {error: BAD_HANDLE, dispatched: 0}}
  - crash: 3
    expect:
      callbacks:
        stays: [nodelist, quorum]
        a: [nodelist: {context: 2, members: [1, 2]}]
  - name: the connection and its tracker are now gone
    start: 3
    expect: {callbacks: {a: []}, callbacks_include: {stays: [nodelist: {members: [1, 2, 3]}, quorum]}}
  - name: a new handle
    trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 3}
    expect: {reply: BAD_HANDLE}
  - initialize: {node: 1, client: a}
    expect: {reply: OK}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
---
scenario: finalize-while-dispatching-null-callbacks
description: A notification whose callback is NULL also counts as the last one, and ends the dispatch silently.
tags: [errors, dispatch, finalize, quirk, dispatch-outlives-finalize]
matrix:
  type: [BLOCKING, ONE]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES_ONLY], callbacks: [quorum]}
  - trackstart: {node: 1, client: stays, flags: [CHANGES_ONLY]}
  - dispatch: {node: 1, client: a, type: "${type}"}
  - finalize: {node: 1, client: a}
  - crash: 2
    expect: {callbacks: {stays: [nodelist, quorum]}}
  - name: no dispatch is blocked, so the client can initialize a new handle
    initialize: {node: 1, client: a}
    expect: {reply: OK}
---
scenario: finalize-while-dispatching-call-inside
description: The last callback makes a call with the finalized handle.
tags: [errors, dispatch, finalize, quirk, dispatch-outlives-finalize, no-connection]
matrix:
  type: [BLOCKING, ONE]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES_ONLY], in_callback: getinfo}
  - dispatch: {node: 1, client: a, type: "${type}"}
  - finalize: {node: 1, client: a}
    expect: {reply: OK}
  - crash: 2
    expect: {callbacks: {a: [nodelist: {members: [1]}]}}
  - start: 2
    expect: {callbacks: {a: []}}
---
scenario: finalize-while-dispatching-for-nothing
description: Without a tracker, or after trackstop, the dispatch wakes only when its daemon exits, and returns CS_ERR_LIBRARY. The handle stays invalid.
tags: [errors, dispatch, finalize, quirk, dispatch-outlives-finalize, unchecked-callbacks]
matrix:
  type: [BLOCKING, ONE]
  end: [crash, stop]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 3, client: other, flags: [CHANGES_ONLY]}
  - initialize: {node: 1, client: never, dispatch: manual}
  - dispatch: {node: 1, client: never, type: "${type}"}
  - finalize: {node: 1, client: never}
  - trackstart: {node: 1, client: once, dispatch: manual, flags: [CHANGES_ONLY]}
  - dispatch: {node: 1, client: once, type: "${type}"}
  - trackstop: {node: 1, client: once}
    expect: {reply: OK}
  - finalize: {node: 1, client: once}
  - crash: 2
    expect: {callbacks: {other: [nodelist, quorum], once: []}}
  - start: 2
  - ${end}: 1
    expect: {callbacks: {other: [nodelist, quorum], once: []}}
  - getinfo: {node: 1, client: never}
    expect: {reply: BAD_HANDLE}
---
scenario: finalize-while-dispatching-by-the-manual
description: With the quirk off, finalize ends the blocked dispatch, and no more callbacks are delivered.
tags: [errors, dispatch, finalize, quirk, dispatch-outlives-finalize, no-connection]
matrix: {type: [BLOCKING, ONE]}
cluster: {nodes: 2, quirks: {dispatch-outlives-finalize: false}}
steps:
  - start: all
  - trackstart: {node: 1, client: stays, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES_ONLY]}
  - dispatch: {node: 1, client: a, type: "${type}"}
  - finalize: {node: 1, client: a}
    expect: {reply: OK}
  - initialize: {node: 1, client: a}
    expect: {reply: OK}
  - crash: 2
    expect: {callbacks: {stays: [nodelist, quorum], a: []}}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
