scenario: served-reload-changes-its-votes
description: ffsplit requires a device with exactly one vote. After a reload to three votes, every corosync-qdevice exits and fails each time systemd restarts it. Three votes of six are not a majority.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {quorum: {device: {model: net, votes: 3}}}
    expect: {quorate: {all: false}, info: {1: {total_votes: 3, quorum: 4, flags: [QDEVICE_REGISTERED]}}}
  - name: restoring the old file does not restart them
    reload: {quorum: {device: {model: net, votes: 1}}}
    expect: {quorate: {all: true}, info: {1: {total_votes: 3, quorum: 3, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_start: all
    expect: {info: {1: {total_votes: 4, quorum: 3}}}
---
scenario: served-reload-changes-votes-of-a-node
description: The same when a reload gives a node a second vote.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]}
    expect: {quorate: {all: true}, info: {1: {total_votes: 4, quorum: 3, flags: [QUORATE, QDEVICE_REGISTERED]}}}
---
scenario: served-reload-takes-the-device-away
description: A reload removes the device section. With ffsplit, corosync-qdevice exits because the device no longer has a vote.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 2500}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {quorum: {wait_for_all: 0}}
  - wait: 6s
    expect: {info: {1: {total_votes: 2, quorum: 2, flags: [QUORATE, QDEVICE_REGISTERED]}, 2: {total_votes: 2, quorum: 2, flags: [QUORATE, QDEVICE_REGISTERED]}}}
---
scenario: served-reload-takes-the-device-of-lms-away
description: A reload removes the device section. With lms, corosync-qdevice keeps running, but its vote counts for nothing.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, timeout: 3000, net: {algorithm: lms}}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
    expect: {info: {1: {total_votes: 5, quorum: 3}}}
  - reload: {quorum: {wait_for_all: 0}}
  - wait: 10s
    expect: {info: {1: {total_votes: 3, quorum: 2, qdevice_votes: 0, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}}
---
scenario: served-reload-lowers-its-timeout
description: corosync applies the new 3 s timeout at once, but corosync-qdevice read the old 10 s at startup and still polls every 5 s. The lone node's quorum flaps until corosync-qdevice is restarted.
tags: [qdevice, qnetd, reload, unchecked-callbacks]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 10000}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - kill: 2
  - trackstart: {node: 1, client: t, callbacks: [quorum]}
    expect: {callbacks: {t: [quorum]}}
  - reload: {quorum: {device: {model: net, votes: 1, timeout: 3000}}, on: [1]}
  - wait: 15500ms
    settle: false
    expect: {callbacks: {t: [{quorum: {quorate: false}}, {quorum: {quorate: true}}, {quorum: {quorate: false}}, {quorum: {quorate: true}}]}}
  - qdevice_stop: 1
  - qdevice_start: 1
    expect: {quorate: {1: true}}
  - wait: 20s
    expect: {quorate: {1: true}, callbacks: {t: []}}
---
scenario: served-reload-takes-a-running-node-away
description: qnetd rejects node 4's new nodelist, which no longer contains node 4. Its corosync-qdevice unregisters and exits; the other nodes keep the vote.
tags: [qdevice, qnetd, reload, H9]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {transport: udpu, token: 1000, token_coefficient: 0} # with knet, the removed node behaves differently
steps:
  - start: all
  - reload: {nodes: 3}
    expect: {info: {1: {total_votes: 4}, 2: {total_votes: 4}, 3: {total_votes: 4}, 4: {total_votes: 4, flags: [QUORATE]}}}
---
scenario: served-reload-changes-votes-unnoticed
description: corosync-qdevice checks the nodes' votes only when the ids of the nodelist or the expected votes change. With expected_votes fixed, ffsplit keeps running after a node gets a second vote, until a node is added.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {quorum: {expected_votes: 7, device: {model: net, votes: 1}}}
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]}
    expect: {info: {1: {total_votes: 5, quorum: 4}}}
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3, 4]}
  - wait: 10s
    expect: {info: {1: {total_votes: 4, quorum: 4}}}
---
scenario: served-device-is-added-by-a-reload
description: A running cluster replaces two_node by a quorum device, which votes once corosync-qdevice has started.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 2, qnetd: true, quorum: {two_node: 1}}
steps:
  - start: all
    expect: {info: {all: {total_votes: 2}}}
  - reload: {quorum: {device: {model: net, votes: 1}}}
  - qdevice_start: all
    expect: {quorate: true, info: {all: {total_votes: 3}}}
