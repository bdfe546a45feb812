scenario: client-corosync-qdevice
description: The call sequence of corosync-qdevice - register, context_set, getinfo, trackstart, then a poll every half timeout with the ring id of the last nodelist. The nodelist callback marks the start of a sync, the quorum callback its end.
tags: [clients, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 10s, sync_timeout: 30s}}}
totem: {token: 1s}
steps:
  - start: all
  - initialize: {node: 1, client: qdevice}
  - qdevice_register: {node: 1, client: qdevice, name: Qdevice}
    expect: {reply: OK}
  - context_set: {node: 1, client: qdevice, context: 140737488355328}
    expect: {reply: OK}
  - context_get: {node: 1, client: qdevice}
    expect: {reply: {error: OK, context: 140737488355328}}
  - getinfo: {node: 1, client: qdevice, of: 0}
    expect: {reply: {error: OK, node_id: 1, node_votes: 1, qdevice_votes: 1, qdevice_name: Qdevice, flags: [QUORATE, QDEVICE_REGISTERED]}}
  - trackstart: {node: 1, client: qdevice, flags: [CHANGES], context: 0}
    expect: {callbacks: {qdevice: [{nodelist: {context: 0, members: [1, 2]}}, {quorum: {quorate: true, nodes: [[2, member], [1, member], [0, 0]]}}]}}
  - qdevice_poll: {node: 1, client: qdevice, name: Qdevice, cast_vote: 1}
    expect: {reply: OK}
  - {after: 5s, qdevice_poll: {node: 1, client: qdevice, name: Qdevice, cast_vote: 1}, expect: {reply: OK, callbacks: {qdevice: []}}}
  - {after: 5s, qdevice_poll: {node: 1, client: qdevice, name: Qdevice, cast_vote: 1}, expect: {reply: OK, callbacks: {qdevice: []}}}
  - name: a sync starts
    crash: 2
    expect: {callbacks: {qdevice: [{nodelist: {context: 0, ring: {nodeid: 1}, members: [1]}}]}}
  - name: a poll in flight with the old ring id fails, which is harmless
    qdevice_poll: {node: 1, client: qdevice, name: Qdevice, cast_vote: 1, ring: stale}
    expect: {reply: MESSAGE_ERROR, callbacks: {qdevice: []}}
  - name: the sync ends
    qdevice_poll: {node: 1, client: qdevice, name: Qdevice, cast_vote: 1}
    expect: {reply: OK, callbacks: {qdevice: [{quorum: {quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}}]}}
  - name: clean shutdown
    qdevice_unregister: {node: 1, client: qdevice, name: Qdevice}
    expect: {reply: OK, callbacks: {qdevice: [{quorum: {quorate: false, nodes: [[2, dead], [1, member]]}}]}}
  - trackstop: {node: 1, client: qdevice}
    expect: {reply: OK}
  - finalize: {node: 1, client: qdevice}
    expect: {reply: OK}
