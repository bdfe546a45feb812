scenario: client-killed
description: A client is killed. The daemon removes its tracker and keeps notifying the others, and a new process on the same node starts with no state.
tags: [clients, kill, no-connection]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 1, client: dies, flags: [CHANGES], context: 2}
  - trackstart: {node: 1, client: c, flags: [CHANGES], context: 3}
  - kill: {node: 1, client: dies}
  - crash: 3
    expect:
      callbacks:
        a: [{nodelist: {context: 1, members: [1, 2]}}, {quorum: {context: 1, quorate: true}}]
        dies: []
        c: [{nodelist: {context: 3, members: [1, 2]}}, {quorum: {context: 3, quorate: true}}]
  - name: the old tracker is gone, so this does not return CS_ERR_EXIST
    trackstart: {node: 1, client: dies, flags: [CHANGES], context: 4}
    expect: {reply: OK, callbacks: {a: [], dies: [{nodelist: {context: 4, members: [1, 2]}}, {quorum: {context: 4, quorate: true}}], c: []}}
  - crash: 2
    expect:
      callbacks:
        a: [{nodelist: {context: 1, members: [1]}}, {quorum: {context: 1, quorate: false}}]
        dies: [{nodelist: {context: 4, members: [1]}}, {quorum: {context: 4, quorate: false}}]
        c: [{nodelist: {context: 3, members: [1]}}, {quorum: {context: 3, quorate: false}}]
---
scenario: client-killed-while-registering
description: A device process dies between qdevice_register and the reply. The device stays registered, and a new process can take it over.
tags: [clients, kill, qdevice]
simulated_only: whether a real client has sent its request before it is killed varies from build to build
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: watch, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - kill: {node: 1, client: q}
    settle: false
  - expect: {callbacks: {watch: []}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK, info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qd}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
---
scenario: client-of-a-device-gone
description: A device whose connection closes stays registered and loses its vote only by timeout. Any other connection can poll or unregister it (recording qdevice-client-goes-away).
tags: [clients, kill, qdevice, timeout]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 2s, sync_timeout: 4s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: watch, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - finalize: {node: 1, client: q}
    expect: {reply: OK, info: {1: {total_votes: 3, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}}
  - wait: 2100ms
    expect: {info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED]}}, callbacks: {watch: []}}
  - qdevice_poll: {node: 1, client: heir, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
  - qdevice_unregister: {node: 1, client: heir, name: qd}
    expect: {reply: OK, info: {1: {total_votes: 2, flags: [QUORATE], qdevice_name: ""}}}
---
scenario: registrar-dies-before-its-answer
description: A client dies while its device registration is in progress. The reply is dropped, and the next client of that name gets only the replies to its own calls.
tags: [qdevice, clients]
simulated_only: its steps follow each other within one instant, in an order that real processes do not keep
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - {settle: false, kill: {node: 1, client: q}}
  - {settle: false, getinfo: {node: 1, client: q, of: 0}, expect: {reply: {error: OK, node_id: 1, node_votes: 1, quorum: 2}}}
  - wait: 100ms
  - getinfo: {node: 1, client: q, of: 0}
    expect: {reply: {error: OK, node_id: 1, node_votes: 1, qdevice_name: qd}}
  - trackstop: {node: 1, client: q}
    expect: {reply: NOT_EXIST}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
