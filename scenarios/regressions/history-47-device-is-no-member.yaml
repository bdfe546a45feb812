scenario: history-47-device-is-no-member
description: The device appears only in the quorum callback's list, as node id 0, and never among the members of a nodelist callback (in 2016 id 0 in the quorum view broke clients that contact each member).
tags: [regression, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {members: {1: [1, 2], 2: [1, 2]}}
  - crash: 2
    expect: {members: {1: [1]}, callbacks: {q: [{nodelist: {context: 1, members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}}]}}
  - name: another node's list does not contain it
    start: 2
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - trackstart: {node: 2, client: t, flags: [CURRENT], context: 2}
    expect: {callbacks: {t: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true, nodes: [[1, member], [2, member]]}}]}}
