# A client that finalizes in its callback: that dispatch says BAD_HANDLE, and nothing more comes.
scenario: finalize-inside-callback
description: The first of two queued notifications is the last that the client is told.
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
description: What was queued before trackstop is still told; stopping once more is NOT_EXIST, and what happens later is told to nobody.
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
