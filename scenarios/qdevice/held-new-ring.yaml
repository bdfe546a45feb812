scenario: held-sync-overtaken
description: A new ring forms while the device holds up the sync of the previous one. Trackers get a second nodelist callback and one quorum callback, for the ring that is activated.
tags: [qdevice, sync]
cluster: {nodes: 3, quorum: {device: {model: net, timeout: 60s, sync_timeout: 30s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 3
    expect: {callbacks: {q: [{nodelist: {members: [1, 2]}}]}}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - name: the device votes for the last ring
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {context: 1, quorate: true, nodes: [[2, dead], [3, dead], [1, member], [0, 0]]}}]}}
