scenario: served-reload-changes-its-votes
description: ffsplit takes a device of one vote only. All devices see that and end. systemd starts them again, they fail each time, and three votes of six are no majority.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {quorum: {device: {model: net, votes: 3}}}
    expect: {quorate: {all: false}, info: {1: {total_votes: 3, quorum: 4, flags: [QDEVICE_REGISTERED]}}}
  - name: the old file alone does not bring them back
    reload: {quorum: {device: {model: net, votes: 1}}}
    expect: {quorate: {all: true}, info: {1: {total_votes: 3, quorum: 3, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_start: all
    expect: {info: {1: {total_votes: 4, quorum: 3}}}
---
scenario: served-reload-changes-votes-of-a-node
description: The same where a node gets a second vote.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]}
    expect: {quorate: {all: true}, info: {1: {total_votes: 4, quorum: 3, flags: [QUORATE, QDEVICE_REGISTERED]}}}
---
scenario: served-reload-takes-the-device-away
description: A device of ffsplit ends as it has no vote any more.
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
description: One of lms goes on, and its vote counts nothing.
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
description: corosync takes the new timeout of 3 s at once. The device votes each 5 s, as it has read the old one of 10 s when it started. The lone node's quorum goes and comes until the device is started anew.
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
description: The server refuses the nodelist of node 4, which is not in it. Its device unregisters and ends, and the others keep the vote.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {nodes: 3}
    expect: {info: {1: {total_votes: 4}, 2: {total_votes: 4}, 3: {total_votes: 4}, 4: {total_votes: 4, flags: [QUORATE]}}}
