scenario: daemon-crashed
description: After the daemon crashes, dispatch and every call that needs the daemon return CS_ERR_LIBRARY; local calls return CS_OK. A new connection to the restarted daemon gets the full state again.
tags: [errors, dispatch, no-connection]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 1}
  - context_set: {node: 1, client: a, context: 99}
  - crash: 1
  - name: queued callbacks are lost with the daemon
    dispatch: {node: 1, client: a, type: ALL}
    expect: {reply: {error: LIBRARY, dispatched: 0}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: LIBRARY}
  - dispatch: {node: 1, client: a, type: BLOCKING}
    expect: {reply: LIBRARY}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: LIBRARY}
  - setexpected: {node: 1, client: a, votes: 3}
    expect: {reply: LIBRARY}
  - setvotes: {node: 1, client: a, votes: 1}
    expect: {reply: LIBRARY}
  - trackstop: {node: 1, client: a}
    expect: {reply: LIBRARY}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 2}
    expect: {reply: LIBRARY}
  - qdevice_register: {node: 1, client: a, name: qd}
    expect: {reply: LIBRARY}
  - name: calls that the library handles locally
    context_get: {node: 1, client: a}
    expect: {reply: {error: OK, context: 99}}
  - fd_get: {node: 1, client: a}
    expect: {reply: OK}
  - start: 1
    expect: {callbacks: {a: []}}
  - name: a new connection
    trackstart: {node: 1, client: a, flags: [CHANGES], context: 2}
    expect: {reply: OK}
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 2}
      callbacks:
        a:
          - nodelist: {context: 2, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true}
  - crash: 3
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 2}
      callbacks:
        a:
          - nodelist: {context: 2, members: [1, 2]}
          - quorum: {context: 2, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
---
scenario: device-loses-its-daemon
description: After the daemon crashes, every call of a registered device returns CS_ERR_LIBRARY. The restarted daemon has no local device until it registers again.
tags: [errors, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: d, name: disk}
    expect: {reply: OK}
  - crash: 1
  - qdevice_poll: {node: 1, client: d, name: disk}
    expect: {reply: LIBRARY}
  - qdevice_master_wins: {node: 1, client: d, name: disk}
    expect: {reply: LIBRARY}
  - qdevice_update: {node: 1, client: d, name: disk, new_name: other}
    expect: {reply: LIBRARY}
  - qdevice_unregister: {node: 1, client: d, name: disk}
    expect: {reply: LIBRARY}
  - start: 1
    expect: {info: {1: {flags: [QUORATE]}}}
  - qdevice_register: {node: 1, client: d, name: disk}
    expect: {reply: OK, info: {1: {flags: [QUORATE, QDEVICE_REGISTERED]}}}
