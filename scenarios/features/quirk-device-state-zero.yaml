# Q8. Recording qdevice-track-current.
scenario: quirk-device-state-zero
description: A registered quorum device is listed in quorum callbacks as node 0 with state 0, which is none of the documented states, whether it is alive or not.
tags: [features, quirk, qdevice, device-state-zero]
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1, timeout: 60000}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[2, member], [1, member]]}]}}
  - qdevice_register: {node: 1, client: device, name: qd}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[2, member], [1, member], [0, 0]]}]}}
  - qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[2, member], [1, member], [0, 0]]}]}}
  - name: the other node has no registered device, so it lists none
    trackstart: {node: 2, client: b, flags: [CURRENT]}
    expect: {callbacks: {b: [nodelist, quorum: {nodes: [[1, member], [2, member]]}]}}
---
scenario: quirk-device-state-zero-off
description: Without the quirk the device is listed as a member while it is alive and as dead before it has polled.
tags: [features, quirk, qdevice, device-state-zero]
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1, timeout: 60000}}
  quirks: {device-state-zero: false}
steps:
  - start: all
  - qdevice_register: {node: 1, client: device, name: qd}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[2, member], [1, member], [0, dead]]}]}}
  - qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[2, member], [1, member], [0, member]]}]}}
---
scenario: device-state-of-who-casts-no-vote
description: Without the quirk, a device has a documented state. A live device is a member even if it casts no vote.
tags: [qdevice, quirk]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}, quirks: {device-state-zero: false}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [1, 2]}, quorum: {nodes: {1: member, 2: member, 0: member}}]}}
