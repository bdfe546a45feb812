scenario: qdevice-barred-access
description: A reload that conflicts with the device disables it, so register, poll and master_wins return CS_ERR_ACCESS. Only a reload with a valid device enables it again.
tags: [errors, qdevice, reload]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - name: fewer than two expected votes remain for the nodes
    reload: {quorum: {expected_votes: 2, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: ACCESS}
  - name: CS_ERR_ACCESS takes precedence over the stale ring id
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1, ring: stale}
    expect: {reply: ACCESS}
  - qdevice_master_wins: {node: 1, client: q, name: qd, allow: 1}
    expect: {reply: ACCESS}
  - name: unregister and update do not check whether the device is disabled
    qdevice_unregister: {node: 1, client: q, name: qd}
    expect: {reply: NOT_EXIST}
  - qdevice_update: {node: 1, client: q, name: qd, new_name: qe}
    expect: {reply: NOT_EXIST}
  - name: a configuration without a device does not enable it again
    reload: {quorum: {}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
  - name: a valid device configuration does
    reload: {quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3, qdevice_votes: 1, qdevice_name: qd}}}
  - name: the tracker got no spurious callback, and gets the next change
    crash: 2
    expect: {callbacks: {q: [{nodelist: {context: 1, members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, callbacks: {q: [{quorum: {context: 1, quorate: true}}]}}
