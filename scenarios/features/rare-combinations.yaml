scenario: setexpected-is-set-at-once-for-every-member
description: The caller's node sets the new expected votes in the record of every member, before its message is delivered.
tags: [features, setexpected, setvotes-before-agreement]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker, flags: [CHANGES]}
  - pause: [2, 3]
  - setexpected: {node: 1, client: admin, votes: 4}
    settle: false
    expect: {reply: OK}
  - getinfo: {node: 1, client: admin, of: 3}
    settle: false
    expect: {reply: {error: OK, node_expected_votes: 4}}
  - resume: [2, 3]
    after: 100ms
    expect: {callbacks: {tracker: [expected_votes: {expected_votes: 4}]}}
---
scenario: setexpected-passes-over-a-dead-node
description: The record of a node that is no member keeps its expected votes.
tags: [features, setexpected, setvotes-before-agreement]
cluster: {nodes: 4}
steps:
  - start: all
  - crash: 1
  - pause: [3, 4]
  - setexpected: {node: 2, client: admin, votes: 5}
    settle: false
    expect: {reply: OK}
  - getinfo: {node: 2, client: admin, of: 1}
    settle: false
    expect: {reply: {error: OK, node_expected_votes: 4}}
  - getinfo: {node: 2, client: admin, of: 3}
    settle: false
    expect: {reply: {error: OK, node_expected_votes: 5}}
---
scenario: tie-breaker-passes-over-a-dead-node
description: When the lowest node is gone, the next one breaks ties. A half without it is inquorate.
tags: [features, auto_tie_breaker, partition]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - crash: 1
    expect: {quorate: {2: true, 3: true, 4: true}}
  - trackstart: {node: 3, client: tracker, flags: [CHANGES_ONLY]}
  - isolate: 2
    expect: {quorate: {2: false, 3: false, 4: false}, callbacks: {tracker: [nodelist, quorum: {quorate: false}]}}
---
scenario: tie-breaker-and-a-device-that-wins
description: A device that is not configured can still register. With master_wins it keeps a single node of four quorate, although there is no tie to break.
tags: [features, auto_tie_breaker, qdevice, master-wins]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: [3, 4]
  - crash: 3
  - trackstart: {node: 4, client: tracker, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 4, client: device, name: disk}
  - qdevice_poll: {client: device, name: disk}
    expect: {quorate: {4: false}}
  - qdevice_master_wins: {client: device, name: disk}
    expect: {quorate: {4: true}, callbacks: {tracker: [quorum: {quorate: true}]}}
  - qdevice_poll: {client: device, name: disk, cast_vote: false}
    expect: {quorate: {4: false}, callbacks: {tracker: [quorum: {quorate: false}]}}
---
scenario: last-man-standing-ends-within-its-window
description: A node gets a second vote while the window of last_man_standing runs. That turns the feature off, and expected votes do not fall when the window is over.
tags: [features, last_man_standing, reload, timers, setting]
cluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker, flags: [CHANGES]}
  - crash: 4
  - reload: {nodes: [1, {nodeid: 2, quorum_votes: 2}, 3, 4]}
    expect: {callbacks_include: {tracker: [expected_votes: {expected_votes: 5}]}}
  - wait: 20s
    expect: {callbacks: {tracker: []}, info: {1: {total_votes: 4, highest_expected: 5, flags: [QUORATE, WAIT_FOR_ALL]}}}
---
scenario: last-man-standing-with-a-quorum-that-wraps
description: A quorum of 256 is stored as 0, so the first ring has more members than it needs. No window starts, and expected votes stay.
tags: [features, last_man_standing, auto_tie_breaker, timers, setting]
cluster: {nodes: 2, quorum: {expected_votes: 510, last_man_standing: 1, auto_tie_breaker: 1}}
steps:
  - start: 1
  - wait: 20s
    expect: {info: {1: {highest_expected: 510, quorum: 0}}}
---
scenario: a-device-with-an-empty-model-is-no-device
description: It has no vote, and two_node stays in force.
tags: [features, qdevice, two_node]
cluster: {nodes: 2, quorum: {two_node: 1, device: {model: ""}}}
steps:
  - start: all
    expect: {info: {1: {highest_expected: 2, quorum: 1, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}}
