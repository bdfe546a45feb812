scenario: history-45-nodelist-then-quorum
description: The nodelist callback is sent when a sync starts and the quorum callback when it ends, so a device has the node list in between (in 2015 both were sent at the end).
tags: [regression, sync, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 10s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, dispatch: manual, flags: [CHANGES_ONLY], context: 1}
  - trackstart: {node: 2, client: t, flags: [CHANGES_ONLY], context: 2}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 3
    expect: {callbacks: {t: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - name: the first event is the nodelist
    dispatch: {node: 1, client: q, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {q: [{nodelist: {context: 1, members: [1, 2]}}]}}
  - dispatch: {node: 1, client: q, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {t: [{quorum: {context: 2}}]}}
  - dispatch: {node: 1, client: q, type: ONE}
    expect: {callbacks: {q: [{quorum: {context: 1, quorate: true}}]}}
