scenario: served-server-dies
description: When qnetd dies, the device stops casting its vote at once. Two nodes stay quorate without it, but a lone node is inquorate until qnetd is back.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - kill: qnetd
    expect: {quorate: {all: true}, info: {1: {total_votes: 2}, 2: {total_votes: 2}}}
  - kill: 2
    expect: {quorate: {1: false}}
  - start: qnetd
    expect: {quorate: {1: true}, info: {1: {total_votes: 2}}}
---
scenario: served-server-silent
description: corosync-qdevice detects that qnetd has lost power when an echo reply is missing. From then on, a partition leaves no node quorate.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - name: not detected yet
    crash: qnetd
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
  - after: 6s
    expect: {info: {1: {total_votes: 2}, 2: {total_votes: 2}}, quorate: {all: true}}
  - partition: [[1], [2]]
    expect: {quorate: {all: false}}
---
scenario: served-sync-waits-for-next-vote
description: Without qnetd, the sync of a new ring is held up until the device's next poll, for up to half of its timeout.
tags: [qdevice, qnetd, undecided] # the next poll can also come at once
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 60s}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - trackstart: {node: 1, client: t}
  - kill: qnetd
  - name: a new ring, but no quorum callback yet
    kill: 3
    expect: {callbacks: {t: [{nodelist: {members: [1, 2]}}]}}
  - after: 3s
    expect: {callbacks: {t: [{quorum: {quorate: false}}]}, quorate: {1: false, 2: false}}
---
scenario: served-three-nodes-without-server
description: With ffsplit and three nodes, quorum is 3 of 4 votes. With qnetd and one node down, no node is quorate, although two of three would be without a device.
tags: [qdevice, qnetd]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
    expect: {info: {1: {total_votes: 4, quorum: 3}}}
  - kill: qnetd
  - kill: 3
    expect: {quorate: {1: false, 2: false}, info: {1: {total_votes: 2, quorum: 3}}}
---
scenario: served-device-stops
description: Stopping corosync-qdevice removes its votes from the node's total at once. If it is killed, they are removed when its timeout expires.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - qdevice_stop: 1
    expect: {info: {1: {total_votes: 2, flags: [QUORATE]}, 2: {total_votes: 3}}}
  - qdevice_start: 1
    expect: {info: {1: {total_votes: 3}}}
  - name: its last vote still counts
    qdevice_kill: 1
    expect: {info: {1: {total_votes: 3}}}
  - after: 4s
    expect: {info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED]}, 2: {total_votes: 3}}}
---
scenario: served-stopped-device-counts-once-more
description: A disconnecting qnetd client still counts for its half in the decision that it triggers. Nodes 1 and 2 keep the vote when corosync-qdevice stops on node 1, and lose it to nodes 3 and 4 when it stops on node 4.
tags: [qdevice, qnetd]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}
  - qdevice_stop: 1
    expect: {quorate: {2: true, others: false}}
  - qdevice_stop: 4
    expect: {quorate: {3: true, others: false}}
