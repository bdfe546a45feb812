scenario: served-process-dies
description: When corosync dies but its machine stays up, qnetd finds out at once. The other node gets the vote as soon as its new ring forms.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - kill: 1
    expect: {members: {2: [2]}, quorate: {2: true}, info: {2: {total_votes: 2}}}
  - wait: 0s
    after: 2300ms
---
scenario: served-power-loss
description: qnetd is not notified of a power loss. It reassigns the vote after the node has been silent for 1.5 heartbeats (12 s), and the other node's sync waits until then.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - trackstart: {node: 2, client: t}
  - name: the new ring has formed, but its quorum is undecided
    crash: 1
    expect: {callbacks: {t: [{nodelist: {members: [2]}}]}}
  - after: 3s
    expect: {callbacks: {t: [{quorum: {quorate: true, nodes: {1: dead, 2: member, 0: 0}}}]}, quorate: {2: true}}
---
scenario: served-quick-reboot
description: qnetd rejects a node that returns before its old connection is dropped. This holds up the sync of both nodes until then.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - crash: 1
  - name: both nodes are on one ring, but node 1's device cannot connect
    start: 1
    after: 3s
    expect: {members: {1: [1, 2], 2: [1, 2]}, info: {1: {total_votes: 2}}}
  - after: 4s
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
---
scenario: served-isolated-node
description: A fully isolated node reports that it is quorate until corosync-qdevice misses an echo reply from qnetd, 8 to 16 s after the cut. The other side may already have the vote by then.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - name: its sync is held up
    partition: [[1], [2, qnetd]]
    expect: {members: {1: [1], 2: [2]}, quorate: {1: true}}
  - after: 7s
    expect: {quorate: {1: false, 2: true}, split_brain: false}
  - heal: all
    expect: {quorate: {all: true}}
---
scenario: served-power-loss-of-the-tie-breaker
description: With 2nodelms, the tie breaker decides before qnetd has noticed that the tie breaker node itself lost power. The other node is denied the vote and not reconsidered, so no node is quorate until the first returns.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: 2nodelms}}}}
totem: {transport: udpu, token: 1000, token_coefficient: 0} # with knet, the device's vote returns later
steps:
  - start: all
  - crash: 1
  - wait: 40s
    expect: {quorate: {2: false}, info: {2: {total_votes: 1}}}
  - start: 1
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
