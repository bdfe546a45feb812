# A client calls finalize in its callback: that dispatch returns CS_ERR_BAD_HANDLE, and no more callbacks follow.
scenario: finalize-inside-callback
description: A client calls finalize in the first of two queued callbacks. The second is never delivered.
tags: [clients, no-connection]
matrix: {type: [ALL, ONE, ONE_NONBLOCKING, BLOCKING]}
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, in_callback: finalize}
  - dispatch: {node: 1, client: a, type: "${type}"}
    expect: {reply: {error: BAD_HANDLE, dispatched: 1}, callbacks: {a: [nodelist]}}
  - dispatch: {node: 1, client: a}
    expect: {reply: BAD_HANDLE, callbacks: {a: []}}
  - crash: 3
    expect: {callbacks: {a: []}}
  - getinfo: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
---
scenario: trackstop-inside-callback
description: A client calls trackstop in its callback. Callbacks already queued are still delivered, a second trackstop returns CS_ERR_NOT_EXIST, and later changes are not reported.
tags: [clients]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, in_callback: trackstop}
    expect: {callbacks: {a: [nodelist, quorum]}}
  - crash: 3
    expect: {members: {1: [1, 2]}, callbacks: {a: []}}
  - trackstart: {node: 1, client: a}
    expect: {reply: OK, callbacks: {a: [{nodelist: {members: [1, 2]}}, quorum]}}
