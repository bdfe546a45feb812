# A running node that a reload removes from the nodelist keeps running outside totem (live-node-taken-off.yaml).
scenario: reload-takes-a-node-off-and-its-device-waits
description: qdevice_register never returns on a node that a reload removed from the nodelist, because its message reaches no node, not even the sender. Real daemons behave the same.
tags: [reload, qdevice, hazard]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 2}}}
totem: {transport: udpu} # with knet, the removed node forms its own ring
steps:
  - start: all
  - trackstart: {node: 3, client: tracker, flags: [CURRENT]}
    expect: {callbacks: {tracker: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - reload: {nodes: [1, 2]}
    expect: {members: {1: [1, 2], 3: [1, 2, 3]}}
  - qdevice_register: {node: 3, client: device, name: Q}
  - getinfo: {node: 3, client: asks}
    expect: {reply: {error: OK, total_votes: 3, qdevice_votes: 2, qdevice_name: ""}}
