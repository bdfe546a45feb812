scenario: reload-two-node-on
description: Enabling two_node at run time sets quorum to 1 and enables wait_for_all. The running nodes do not wait, but a node that starts later does (recording reload-two-node-on).
tags: [reload, two_node]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {two_node: 1}}
    expect:
      callbacks: {a: []}
      info: {1: {quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}, 2: {quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}
  - crash: 2
    expect: {quorate: {1: true}, callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: true}}]}}
  - crash: 1
  - name: a node that restarts alone waits
    start: 2
    expect: {quorate: {2: false}, info: {2: {flags: [TWONODE, WAIT_FOR_ALL], total_votes: 1, quorum: 1}}}
  - start: 1
    expect: {quorate: {all: true}}
---
scenario: reload-two-node-off
description: Removing two_node from the file sets quorum back to 2, and disables wait_for_all unless that is set explicitly (recording reload-two-node-off).
tags: [reload, two_node]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {info: {1: {quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}}
  - reload: {quorum: {}}
    expect: {callbacks: {a: []}, info: {1: {quorum: 2, flags: [QUORATE]}, 2: {quorum: 2, flags: [QUORATE]}}}
  - crash: 2
    expect: {callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: false}}]}}
  - start: 2
    expect: {quorate: {all: true}}
---
scenario: reload-two-node-off-explicit-wait
description: An explicit wait_for_all stays on when two_node is removed.
tags: [reload, two_node, wait_for_all]
cluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {wait_for_all: 1}}
    expect: {callbacks: {a: []}, info: {1: {quorum: 2, flags: [QUORATE, WAIT_FOR_ALL]}, 2: {quorum: 2, flags: [QUORATE, WAIT_FOR_ALL]}}}
---
scenario: reload-does-not-end-the-wait-of-two-node
description: A node that waits for its peer keeps waiting after a reload of the same file. A reload that removes two_node ends the wait, because it also disables wait_for_all.
tags: [reload, two_node, wait_for_all]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: 1
    expect: {quorate: {1: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - reload: {quorum: {two_node: 1}}
    expect: {quorate: {1: false}, callbacks: {a: []}, info: {1: {quorum: 1, flags: [TWONODE, WAIT_FOR_ALL]}}}
  - reload: {quorum: {expected_votes: 1}}
    expect: {quorate: {1: true}, info: {1: {quorum: 1, flags: [QUORATE]}}}
---
scenario: reload-two-node-beside-a-device-that-never-polled
description: If a device is registered, even one that has not polled, a reload that sets two_node keeps the device and disables two_node and its wait_for_all (recording reload-device-and-two-node, made with a device that had polled).
tags: [reload, two_node, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - name: both nodes reload, but only node 1's file has changed
    reload: {nodes: [{nodeid: 1, quorum: {two_node: 1}}, {nodeid: 2}]}
    expect: {info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], quorum: 2}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}}
---
scenario: reload-two-node-off-and-on-while-waiting
description: A waiting node stops waiting when a reload removes two_node and with it wait_for_all. It does not wait again when a later reload restores both.
tags: [reload, two_node, wait_for_all]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: 1
    expect: {quorate: {1: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - reload: {quorum: {expected_votes: 1}}
    expect: {quorate: {1: true}, callbacks: {a: [quorum: {quorate: true}, expected_votes: {expected_votes: 1}]}}
  - reload: {quorum: {two_node: 1}}
    expect: {quorate: {1: true}, info: {1: {flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}}
