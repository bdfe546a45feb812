# Recording plain-5-cascade.
scenario: partition-cascade-of-crashes
description: A five-node cluster stays quorate through two crashes and loses quorum at the third. It stays inquorate down to the last node, and regains quorum as soon as three nodes are up.
tags: [partitions, crash, majority]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - crash: 5
    expect:
      quorate: {1: true, 2: true, 3: true, 4: true}
      callbacks: {two: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}
  - crash: 4
    expect:
      quorate: {1: true, 2: true, 3: true}
      info: {2: {total_votes: 3, quorum: 3, highest_expected: 5}}
      callbacks: {two: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
  - name: neither expected votes nor quorum drop automatically
    crash: 3
    expect:
      quorate: {1: false, 2: false}
      info: {2: {total_votes: 2, quorum: 3, highest_expected: 5}}
      callbacks: {two: [nodelist: {members: [1, 2]}, quorum: {quorate: false, nodes: {1: member, 2: member, 3: dead, 4: dead, 5: dead}}]}
  - name: each ring delivers a quorum callback, even if the state is unchanged
    crash: 1
    expect:
      quorate: {2: false}
      callbacks: {two: [nodelist: {ring: {nodeid: 2}, members: [2]}, quorum: {quorate: false, nodes: {1: dead, 2: member, 3: dead, 4: dead, 5: dead}}]}
  - start: 4
    expect:
      quorate: {2: false, 4: false}
      callbacks_include: {two: [nodelist: {members: [2, 4]}, quorum: {quorate: false}]}
  - start: 5
    expect:
      quorate: {2: true, 4: true, 5: true}
      callbacks_last: {two: [nodelist: {members: [2, 4, 5]}, quorum: {quorate: true, nodes: {1: dead, 2: member, 3: dead, 4: member, 5: member}}]}
---
scenario: partition-crashes-at-once
description: Nodes that crash together are removed in one new ring, with one quorum callback. Nodes that stop cleanly in turn cause one ring each.
tags: [partitions, crash, stop, majority]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: [3, 4, 5]
    expect:
      quorate: {1: false, 2: false}
      callbacks:
        one: [nodelist: {members: [1, 2]}, quorum: {quorate: false, nodes: {1: member, 2: member, 3: dead, 4: dead, 5: dead}}]
  - start: {nodes: [3, 4, 5], together: true}
    expect:
      quorate: {all: true}
      members: [1, 2, 3, 4, 5]
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]
  - stop: 5
    expect: {callbacks: {one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}}
  - stop: 4
    expect: {callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - stop: 3
    expect: {callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}}
