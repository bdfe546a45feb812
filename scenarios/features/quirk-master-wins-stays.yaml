# Q13: master_wins of votequorum_qdevice_master_wins(3) makes a node quorate when a
# device of its partition casts its vote and has master_wins set. This applies
# only to nodes that have master_wins set themselves.
scenario: quirk-master-wins-stays
description: Unregistering a quorum device does not clear its master_wins, so a node that no longer has a device is still quorate through another node's device.
tags: [features, quirk, qdevice, master-wins, master-wins-stays]
cluster:
  nodes: 5
  quorum: {device: {model: net, votes: 1, timeout: 60000}}
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 1, client: device1, name: qd}
  - qdevice_master_wins: {node: 1, client: device1, name: qd, allow: 1}
  - qdevice_unregister: {node: 1, client: device1, name: qd}
    expect: {reply: OK, info: {1: {flags: [QUORATE]}}}
  - qdevice_register: {node: 2, client: device2, name: qd}
  - qdevice_master_wins: {node: 2, client: device2, name: qd, allow: 1}
  - qdevice_poll: {node: 2, client: device2, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {highest_expected: 6, quorum: 4}}}
  - name: 2 of 6 votes; node 2 holds up the sync until its device polls
    partition: [[1, 2], [3, 4, 5]]
    expect: {callbacks: {one: [nodelist: {members: [1, 2]}]}}
  - qdevice_poll: {node: 2, client: device2, name: qd, cast_vote: 1}
    expect:
      reply: OK
      quorate: {1: true, 2: true, others: false}
      callbacks: {one: [quorum: {quorate: true}]}
---
scenario: quirk-master-wins-stays-off
description: Without the quirk, unregistering clears master_wins, so within the partition only the node with a device is quorate.
tags: [features, quirk, qdevice, master-wins, master-wins-stays]
cluster:
  nodes: 5
  quorum: {device: {model: net, votes: 1, timeout: 60000}}
  quirks: {master-wins-stays: false}
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 1, client: device1, name: qd}
  - qdevice_master_wins: {node: 1, client: device1, name: qd, allow: 1}
  - qdevice_unregister: {node: 1, client: device1, name: qd}
    expect: {reply: OK, info: {1: {flags: [QUORATE]}}}
  - qdevice_register: {node: 2, client: device2, name: qd}
  - qdevice_master_wins: {node: 2, client: device2, name: qd, allow: 1}
  - qdevice_poll: {node: 2, client: device2, name: qd, cast_vote: 1}
  - partition: [[1, 2], [3, 4, 5]]
    expect: {callbacks: {one: [nodelist: {members: [1, 2]}]}}
  - qdevice_poll: {node: 2, client: device2, name: qd, cast_vote: 1}
    expect:
      reply: OK
      quorate: {2: true, others: false}
      callbacks: {one: [quorum: {quorate: false}]}
