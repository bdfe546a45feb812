scenario: served-network-cut-in-halves
description: After a partition, only the node with the lowest id stays quorate. The scenario makes no polls itself; qnetd assigns the vote.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}
steps:
  - start: all
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}, split_brain: false}
  - heal: all
    expect: {quorate: {all: true}, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
---
scenario: served-halves-move-the-vote
description: When a node of the half with the vote dies, that half has fewer qnetd clients, so the other half gets the vote. It keeps the vote when the node returns.
tags: [qdevice, qnetd]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}
steps:
  - start: all
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}
  - kill: 1
    expect: {quorate: {2: false, 3: true, 4: true}}
  - start: 1
    expect: {quorate: {1: false, 2: false, 3: true, 4: true}}
  - heal: all
    expect: {quorate: {all: true}}
---
scenario: served-first-come-first-served
description: When nodes boot in separate partitions, the first to report to qnetd gets the vote and keeps it, regardless of the tie breaker. Without keep_active_partition_tie_breaker, the tie breaker decides.
tags: [qdevice, qnetd]
matrix: {keep: [on, off]}
cluster:
  nodes: 2
  qnetd: true
  quorum: {device: {model: net, votes: 1, net: {tie_breaker: lowest, keep_active_partition_tie_breaker: "${keep}"}}}
steps:
  - partition: [[1], [2]]
  - start: 2
    expect: {quorate: {2: true}}
  - start: 1
    expect: {split_brain: false}
---
scenario: served-test-algorithm-votes-for-all
description: The test algorithm gives the vote to both halves, so both are quorate (hazard H11).
tags: [qdevice, qnetd, H11]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: test}}}}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: true}, split_brain: true}
---
scenario: served-heuristics-decide
description: Of two halves, the one whose heuristics pass stays quorate. Heuristics run on ring changes and at intervals, so the vote can move without any other fault.
tags: [qdevice, qnetd, heuristics]
cluster:
  nodes: 2
  qnetd: true
  quorum: {device: {model: net, votes: 1, heuristics: {mode: on, interval: 5s, exec_gateway: ping -c 1 gateway}}}
steps:
  - start: all
  - heuristics: {1: fail}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
  - heuristics: {1: pass}
    expect: {quorate: {1: false, 2: true}}
  - heuristics: {2: fail}
    expect: {quorate: {1: true, 2: false}}
---
scenario: served-cluster-grows
description: After a reload with a longer nodelist, qnetd decides by the new list. Nodes 1 and 2 were the whole cluster, and are now a half that needs the vote.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - reload: {nodes: 4}
  - start: [3, 4]
    expect: {quorate: {all: true}, info: {1: {total_votes: 5, quorum: 3}, 4: {total_votes: 5, quorum: 3}}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}
