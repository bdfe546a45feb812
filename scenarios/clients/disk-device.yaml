scenario: client-disk-device
description: A disk-based device finds itself in the last entry of the node list (node id 0). The entry is present exactly while the device is registered on this node.
tags: [clients, qdevice]
cluster: {nodes: 3, quorum: {device: {model: disk, votes: 1, timeout: 60s, sync_timeout: 20s}}}
steps:
  - start: all
  - trackstart: {node: 3, client: disk, flags: [CHANGES], context: 3}
    expect: {callbacks: {disk: [{nodelist: {members: [1, 2, 3]}}, {quorum: {nodes: [[1, member], [2, member], [3, member]]}}]}}
  - qdevice_register: {node: 3, client: disk, name: disk}
  - name: getinfo and poll as from inside the callback
    getinfo: {node: 3, client: disk, of: 0}
    expect: {reply: {error: OK, qdevice_name: disk, node_expected_votes: 4, quorum: 3}}
  - qdevice_poll: {node: 3, client: disk, name: disk, cast_vote: 1}
    expect: {reply: OK}
  - crash: 1
    expect: {callbacks: {disk: [{nodelist: {members: [2, 3]}}]}}
  - qdevice_poll: {node: 3, client: disk, name: disk, cast_vote: 1}
    expect: {callbacks: {disk: [{quorum: {context: 3, quorate: true, nodes: [[1, dead], [2, member], [3, member], [0, 0]]}}]}}
  - qdevice_unregister: {node: 3, client: disk, name: disk}
    expect: {callbacks: {disk: [{quorum: {context: 3, quorate: false, nodes: [[1, dead], [2, member], [3, member]]}}]}}
