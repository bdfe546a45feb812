scenario: history-10-joiner-does-not-wait
description: With wait_for_all, a node that restarts into a quorate cluster is quorate at once, because the members' messages show that the wait is over (in 2012 it waited forever).
tags: [regression, wait_for_all]
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: all
    expect: {quorate: {all: true}}
  - crash: 3
  - crash: 2
  - name: node 1 alone is inquorate, and with node 2 it still waits for all
    expect: {quorate: {1: false}}
  - start: 2
    expect: {quorate: {1: false, 2: false}}
  - start: 3
    expect: {quorate: {all: true}}
  - crash: 3
    expect: {quorate: {1: true, 2: true}}
  - start: 3
    expect: {quorate: {all: true}}
  - trackstart: {node: 3, client: c, flags: [CURRENT]}
    expect: {callbacks: {c: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
---
scenario: history-10-restart-while-one-is-down
description: The same while another node stays down. Not all nodes are present, but the members are quorate, so the restarted node does not wait.
tags: [regression, wait_for_all]
cluster: {nodes: 5, quorum: {wait_for_all: 1}}
steps:
  - start: all
  - crash: 5
    expect: {quorate: {1: true, 2: true, 3: true, 4: true}}
  - crash: 4
    expect: {quorate: {1: true, 2: true, 3: true}}
  - start: 4
    expect: {quorate: {1: true, 4: true}, info: {4: {total_votes: 4, quorum: 3, flags: [QUORATE, WAIT_FOR_ALL]}}}
  - trackstart: {node: 4, client: d, flags: [CHANGES]}
    expect: {callbacks: {d: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {quorate: true}}]}}
  - name: having been quorate, it no longer waits
    crash: 1
    expect: {quorate: {2: true, 3: true, 4: true}}
