scenario: every-argument-of-votes
description: The node and the votes of each call reach the daemon, also above 8 and 16 bits.
tags: [clients]
cluster: {nodes: [1, 70000]}
steps:
  - start: all
  - setvotes: {node: 1, of: 70000, votes: 3}
  - getinfo: {node: 1, of: 70000}
    expect: {reply: {node_id: 70000, node_votes: 3, total_votes: 4}}
  - getinfo: {node: 1}
    expect: {reply: {node_id: 1, node_votes: 1}}
  - setexpected: {node: 1, votes: 5}
    expect: {reply: OK, info: {all: {highest_expected: 5}}}
  - setexpected: {node: 1, votes: 65541}
    expect: {reply: INVALID_PARAM}
---
scenario: every-argument-of-a-device
description: Each argument of each call of a quorum device takes two values with different effects.
tags: [clients, qdevice]
cluster: {nodes: 1, quorum: {device: {model: net, votes: 1, timeout: 60s}}}
steps:
  - start: all
  - qdevice_register: {node: 1, name: first}
    expect: {reply: OK, info: {1: {qdevice_name: first}}}
  - qdevice_update: {node: 1, name: other, new_name: second}
    expect: {reply: INVALID_PARAM}
  - qdevice_update: {node: 1, name: first, new_name: second}
    expect: {reply: OK, info: {1: {qdevice_name: second}}}
  - qdevice_master_wins: {node: 1, name: first, allow: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_master_wins: {node: 1, name: second, allow: 1}
    expect: {reply: OK, info: {1: {flags: [QDEVICE_REGISTERED, QDEVICE_MASTER_WINS]}}}
  - qdevice_master_wins: {node: 1, name: second, allow: 0}
    expect: {reply: OK, info: {1: {flags: [QDEVICE_REGISTERED]}}}
  - qdevice_poll: {node: 1, name: first, cast_vote: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_poll: {node: 1, name: second, cast_vote: 1, ring: [2, 5]}
    expect: {reply: MESSAGE_ERROR}
  - qdevice_poll: {node: 1, name: second, cast_vote: 1, ring: [1, 4294967301]}
    expect: {reply: MESSAGE_ERROR}
  - qdevice_poll: {node: 1, name: second, cast_vote: 1, ring: [1, 5]}
    expect: {reply: OK, quorate: true}
  - qdevice_poll: {node: 1, name: second, cast_vote: 0}
    expect: {reply: OK, quorate: false}
  - qdevice_unregister: {node: 1, name: first}
    expect: {reply: INVALID_PARAM}
  - qdevice_unregister: {node: 1, name: second}
    expect: {reply: OK, info: {1: {flags: []}}}
