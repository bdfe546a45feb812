scenario: hazard-h11-no-poll
description: If the device does not poll within its timeout, the half that depends on its vote loses quorum, although none of its nodes failed. The device stays registered (votequorum_qdevice_poll(3)).
tags: [hazard, H11, qdevice, timeout, unchecked-callbacks]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 3s, sync_timeout: 5s}}}
totem: {token: 500ms}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {quorate: {1: true}}
  - wait: 3s
    expect:
      quorate: {1: false}
      callbacks: {q: [{quorum: {quorate: false, nodes: [[2, dead], [1, member], [0, 0]]}}]}
      info: {1: {flags: [QDEVICE_REGISTERED]}}
---
scenario: hazard-h11-casts-on-both-sides
description: A device that casts its vote on both sides of a partition makes both quorate, because votequorum trusts it.
tags: [hazard, H11, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q1, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - partition: [[1], [2]]
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
    expect: {quorate: {1: true, 2: true}, split_brain: true}
