scenario: served-failures-by-algorithm
description: qnetd is killed, paused and isolated, with each algorithm. Both nodes stay quorate as long as they are together, and node 1 stays quorate alone when node 2 crashes.
tags: [qdevice, qnetd]
matrix: {algorithm: [ffsplit, lms, 2nodelms, test]}
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: "${algorithm}"}}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - kill: qnetd
    expect: {quorate: {all: true}}
  - start: qnetd
  - pause: qnetd
    expect: {quorate: {all: true}}
  - resume: qnetd
  - name: neither node can reach qnetd
    partition: [[1, 2], [qnetd]]
    expect: {quorate: {all: true}}
  - heal: all
  - crash: 2
    expect: {quorate: {1: true}}
  - start: 2
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}}}
  # 2nodelms refuses the vote to node 2 if it reports the new ring before node 1 does, and does not reconsider.
  - qdevice_stop: 2
  - qdevice_start: 2
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
---
scenario: served-refused-node-asks-again
description: A node that was denied the vote gets it on the same ring when its corosync-qdevice restarts and is qnetd's only client. The test algorithm denies no node, so both are quorate (hazard H11).
tags: [qdevice, qnetd, H11]
matrix: {algorithm: [ffsplit, lms, 2nodelms, test]}
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: "${algorithm}"}}}}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {1: true}}
  - qdevice_stop: 1
    expect: {quorate: {1: false}, info: {1: {total_votes: 1}}}
  - qdevice_stop: 2
  - qdevice_start: 2
    expect: {quorate: {1: false, 2: true}}
---
scenario: served-heuristics-by-algorithm
description: With every algorithm, the node whose heuristics pass stays quorate, although the other node is the tie breaker.
tags: [qdevice, qnetd, heuristics, H11]
matrix: {algorithm: [ffsplit, lms, 2nodelms, test]}
cluster:
  nodes: 2
  qnetd: true
  quorum:
    device: {model: net, votes: 1, net: {algorithm: "${algorithm}"}, heuristics: {mode: sync, exec_gateway: ping -c 1 gateway}}
steps:
  - start: all
  # 2nodelms refuses both nodes if node 2 is the first to report the split.
  - heuristics: {1: fail, 2: {says: pass, takes: 500ms}}
  - partition: [[1], [2]]
    expect: {quorate: {2: true}}
