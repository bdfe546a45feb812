scenario: history-30-device-names-are-checked
description: Device calls with a wrong name return CS_ERR_INVALID_PARAM, and a device can be renamed (in 2012 names were not compared and there was no update).
tags: [regression, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 1, client: q, name: old}
  - qdevice_poll: {node: 1, client: q, name: new, cast_vote: 1}
    expect: {reply: INVALID_PARAM, info: {1: {total_votes: 2}}}
  - qdevice_update: {node: 1, client: q, name: old, new_name: new}
    expect: {reply: OK, info: {2: {qdevice_name: new}}}
  - qdevice_poll: {node: 1, client: q, name: old, cast_vote: 1}
    expect: {reply: INVALID_PARAM, info: {1: {total_votes: 2}}}
  - qdevice_master_wins: {node: 1, client: q, name: old, allow: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_unregister: {node: 1, client: q, name: old}
    expect: {reply: INVALID_PARAM}
  - qdevice_poll: {node: 1, client: q, name: new, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - qdevice_unregister: {node: 1, client: q, name: new}
    expect: {reply: OK, callbacks: {q: [{quorum: {quorate: false}}]}}
