scenario: qdevice-calls-in-order-of-checks
description: Each qdevice call reports its error (CS_ERR_NOT_EXIST before registration, then a stale ring id, then a wrong name) without changing any votes. Afterwards the device still works.
tags: [errors, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 4s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: watch, flags: [CHANGES], context: 2}
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: NOT_EXIST}
  - qdevice_unregister: {node: 1, client: q, name: qd}
    expect: {reply: NOT_EXIST}
  - qdevice_update: {node: 1, client: q, name: qd, new_name: qe}
    expect: {reply: NOT_EXIST}
  - qdevice_master_wins: {node: 1, client: q, name: qd, allow: 1}
    expect: {reply: NOT_EXIST}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - name: registering the same name again succeeds
    qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_register: {node: 1, client: q, name: other}
    expect: {reply: EXIST}
  - name: the device name is cluster-wide
    qdevice_register: {node: 2, client: q2, name: other}
    expect: {reply: EXIST}
  - name: a stale ring id is reported before a wrong name
    qdevice_poll: {node: 1, client: q, name: other, cast_vote: 1, ring: stale}
    expect: {reply: MESSAGE_ERROR}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1, ring: stale}
    expect: {reply: MESSAGE_ERROR}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1, ring: {nodeid: 2, seq: 4}}
    expect: {reply: MESSAGE_ERROR}
  - qdevice_poll: {node: 1, client: q, name: other, cast_vote: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_master_wins: {node: 1, client: q, name: other, allow: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_update: {node: 1, client: q, name: other, new_name: qe}
    expect: {reply: INVALID_PARAM}
  - qdevice_unregister: {node: 1, client: q, name: other}
    expect:
      reply: INVALID_PARAM
      info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qd}}
  - name: a valid poll still works
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      reply: OK
      info: {1: {total_votes: 3, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE], qdevice_name: qd}}
      callbacks: {q: [], watch: []}
  - qdevice_unregister: {node: 1, client: q, name: qd}
    expect: {reply: OK, info: {1: {total_votes: 2, flags: [QUORATE]}}}
  - name: a poll after unregistering
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: NOT_EXIST, info: {1: {total_votes: 2}}}
  - name: no longer registered
    qdevice_unregister: {node: 1, client: q, name: qd}
    expect: {reply: NOT_EXIST}
  - crash: 2
    expect:
      callbacks: {q: [{nodelist: {context: 1, members: [1]}}, {quorum: {context: 1, quorate: false, nodes: [[2, dead], [1, member]]}}]}
---
scenario: qdevice-names-must-be-something
description: Every call that takes a device name rejects an empty one with CS_ERR_INVALID_PARAM, without contacting the daemon. So does qdevice_update for an empty new name.
tags: [errors, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: ""}
    expect: {reply: INVALID_PARAM, callbacks: {a: []}, info: {1: {qdevice_name: "", flags: [QUORATE]}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_update: {node: 1, client: q, name: qd, new_name: ""}
    expect: {reply: INVALID_PARAM, info: {2: {qdevice_name: qd}}}
  - qdevice_update: {node: 1, client: q, name: "", new_name: qe}
    expect: {reply: INVALID_PARAM, info: {2: {qdevice_name: qd}}}
  - qdevice_poll: {node: 1, client: q, name: ""}
    expect: {reply: INVALID_PARAM, info: {1: {total_votes: 2}}}
  - qdevice_master_wins: {node: 1, client: q, name: "", allow: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_unregister: {node: 1, client: q, name: ""}
    expect: {reply: INVALID_PARAM, info: {2: {qdevice_name: qd}}}
