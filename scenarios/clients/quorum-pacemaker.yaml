scenario: quorum-as-pacemaker-asks
description: Pacemaker asks libquorum (model 0) whether the node is quorate, then tracks. It learns of a new ring when votequorum has decided, not when the ring forms.
tags: [clients, libquorum, tracking]
cluster: {nodes: 3}
steps:
  - start: [1, 2]
  - getquorate: {node: 1, client: pacemaker}
    expect: {reply: {quorate: true}}
  - trackstart: {node: 1, client: pacemaker, flags: [CURRENT, CHANGES]}
    expect:
      reply: OK
      callbacks: {pacemaker: [{quorum: {quorate: true, members: [1, 2]}}]}
  - start: 3
    expect: {callbacks_last: {pacemaker: [{quorum: {quorate: true, members: [1, 2, 3]}}]}}
  - crash: [2, 3]
    expect: {callbacks: {pacemaker: [{quorum: {quorate: false, members: [1]}}]}}
  - getquorate: {node: 1, client: pacemaker}
    expect: {reply: {quorate: false}}
  - name: lowering expected votes restores quorum without a new ring
    setexpected: {node: 1, client: administrator, votes: 1}
    expect: {callbacks: {pacemaker: [{quorum: {quorate: true, members: [1]}}]}}
---
scenario: quorum-while-a-device-holds-the-sync
description: While the quorum device holds up a sync, libquorum delivers the nodelist callback but not the quorum callback. Calls on existing connections block; a new connection is served at once, and its snapshot mixes two rings.
tags: [clients, libquorum, sync, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 20s}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - trackstart: {node: 1, client: old, library: quorum, model: 1}
  - crash: 3
    expect: {callbacks: {old: [{nodelist: {members: [1, 2], joined: [], left: [3]}}]}}
  - trackstart: {node: 1, client: new, library: quorum, model: 1}
    expect: {callbacks: {new: [{nodelist: {members: [1, 2], joined: [], left: []}}, {quorum: {quorate: true, members: [1, 2, 3]}}]}}
  - getquorate: {node: 1, client: old}
  - name: the device polls, which ends the sync
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      callbacks:
        old: [{quorum: {quorate: true, members: [1, 2]}}]
        new: [{quorum: {quorate: true, members: [1, 2]}}]
