scenario: history-03-04-every-new-ring-is-a-sync
description: A device registers, then the ring changes. Each new ring causes one sync, and registering causes none (in 2009 a second sync on the same ring hung, and later no sync was started at all).
tags: [regression, qdevice, sync]
simulated_only: the steps of real daemons take longer to settle than the 5 s for which the device holds the sync
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK, callbacks: {t: []}}
  - crash: 3
    expect: {callbacks: {t: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {context: 2, quorate: false}}]}}
  - name: ends the sync
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - start: 3
    expect: {callbacks_last: {t: [{nodelist: {context: 2, members: [1, 2, 3]}}]}, callbacks_exclude: {t: [quorum]}}
  - qdevice_register: {node: 2, client: q2, name: qd}
    expect: {reply: OK, callbacks: {t: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {t: [{quorum: {context: 2, quorate: true}}]}}
  - name: a ring id is never reused, so this is a new sync
    crash: 3
    expect: {callbacks: {t: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - wait: 5s
    expect: {callbacks: {t: [{quorum: {context: 2, quorate: false}}]}}
