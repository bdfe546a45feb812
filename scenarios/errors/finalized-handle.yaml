scenario: finalized-handle
description: After votequorum_finalize, every call with that handle returns CS_ERR_BAD_HANDLE and no more callbacks are delivered. A new handle starts with no state.
tags: [errors, dispatch, no-connection]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: stays, flags: [CHANGES], context: 1}
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 2}
  - crash: 3
  - finalize: {node: 1, client: a}
    expect: {reply: OK}
  - finalize: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - dispatch: {node: 1, client: a, type: ALL}
    expect: {reply: {error: BAD_HANDLE, dispatched: 0}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: BLOCKING}
    expect: {reply: BAD_HANDLE}
  - fd_get: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - context_get: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - context_set: {node: 1, client: a, context: 1}
    expect: {reply: BAD_HANDLE}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: BAD_HANDLE}
  - setexpected: {node: 1, client: a, votes: 2}
    expect: {reply: BAD_HANDLE}
  - setvotes: {node: 1, client: a, of: 2, votes: 0}
    expect: {reply: BAD_HANDLE}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 3}
    expect: {reply: BAD_HANDLE}
  - trackstop: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
  - qdevice_register: {node: 1, client: a, name: qd}
    expect: {reply: BAD_HANDLE}
  - qdevice_unregister: {node: 1, client: a, name: qd}
    expect: {reply: BAD_HANDLE}
  - qdevice_update: {node: 1, client: a, name: qd, new_name: qe}
    expect: {reply: BAD_HANDLE}
  - qdevice_poll: {node: 1, client: a, name: qd, cast_vote: 1}
    expect: {reply: BAD_HANDLE}
  - qdevice_master_wins: {node: 1, client: a, name: qd, allow: 1}
    expect: {reply: BAD_HANDLE}
  - name: the votes are unchanged, and the other client still gets callbacks
    start: 3
    expect:
      info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2, qdevice_name: ""}}
      callbacks: {a: []}
      callbacks_last:
        stays:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
  - name: a new handle does not track until trackstart
    initialize: {node: 1, client: a}
    expect: {reply: OK}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 4}
    expect: {reply: OK}
  - crash: 2
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      callbacks:
        a:
          - nodelist: {context: 4, members: [1, 3]}
          - quorum: {context: 4, quorate: true, nodes: [[2, dead], [3, member], [1, member]]}
