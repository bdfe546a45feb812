scenario: reload-fails-several-checks-of-a-device
description: A reload adds a device that does not go with the running feature, and whose votes may fail further checks. Whichever fail, the device is disabled.
tags: [reload, qdevice, expected_votes, setting]
matrix:
  feature: [last_man_standing, auto_tie_breaker, allow_downscale]
  expected: [0, 4]
cluster: {nodes: 4, quorum: {"${feature}": 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker, flags: [CHANGES]}
  - reload: {quorum: {"${feature}": 1, expected_votes: "${expected}", device: {model: net}}}
  - reload: {quorum: {"${feature}": 1, expected_votes: "${expected}", device: {model: net, votes: 0}}}
  - reload: {quorum: {"${feature}": 1, expected_votes: "${expected}", device: {model: net, votes: 3}}}
  - reload: {nodes: [{nodeid: 1, quorum_votes: 3}, 2, 3, 4], quorum: {"${feature}": 1, expected_votes: "${expected}", device: {model: net}}}
  - qdevice_register: {node: 1, client: device, name: disk}
    expect: {reply: ACCESS}
---
scenario: reload-adds-two-node-and-a-device
description: A reload adds both two_node and a device. The device is disabled, whatever its votes, and whether or not they fail a check of their own.
tags: [reload, qdevice, two_node, expected_votes, setting]
matrix:
  expected: [0, 2, 4]
  feature: [wait_for_all, auto_tie_breaker, expected_votes_tracking]
cluster: {nodes: 2, quorum: {"${feature}": 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker, flags: [CHANGES]}
  - reload: {quorum: {"${feature}": 1, two_node: 1, expected_votes: "${expected}", device: {model: net}}}
  - reload: {quorum: {"${feature}": 1, two_node: 1, expected_votes: "${expected}", device: {model: net, votes: 0}}}
  - reload: {quorum: {"${feature}": 1, two_node: 1, expected_votes: "${expected}", device: {model: net, votes: 1}}}
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2], quorum: {"${feature}": 1, two_node: 1, expected_votes: "${expected}", device: {model: net}}}
  - qdevice_register: {node: 1, client: device, name: disk}
    expect: {reply: ACCESS}
---
scenario: reload-adds-two-node-to-a-registered-device
description: A reload adds two_node and a device section while a device is registered. two_node is turned off, and the device stays.
tags: [reload, qdevice, two_node, expected_votes]
matrix:
  expected: [0, 4294967295]
  wait: [0, 1]
  votes: [1, 2]
cluster: {nodes: [{nodeid: 1, quorum_votes: "${votes}"}, 2], quorum: {wait_for_all: "${wait}"}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: device, name: disk}
  - reload: {quorum: {wait_for_all: "${wait}", two_node: 1, expected_votes: "${expected}", device: {model: net}}}
  - reload: {quorum: {wait_for_all: "${wait}", two_node: 1, expected_votes: "${expected}", device: {model: net, votes: 1}}}
  - reload: {quorum: {auto_tie_breaker: 1, two_node: 1, expected_votes: "${expected}", device: {model: net, votes: 1}}}
  - qdevice_update: {client: device, name: disk, new_name: other}
    expect: {reply: OK}
