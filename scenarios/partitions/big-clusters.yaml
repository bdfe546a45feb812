# Ids, votes and quorum in clusters large enough to expose small integer limits.
scenario: partition-32-nodes
description: In a cluster of 32 nodes quorum is 17, so 15 may be lost and 16 may not, and every quorum callback lists all 32.
tags: [partitions, big]
cluster:
  nodes: 32
steps:
  - start: {nodes: all, together: true}
    expect: {quorate: {all: true}, info: {32: {total_votes: 32, highest_expected: 32, quorum: 17}}}
  - trackstart: {node: 16, client: middle, context: 1, flags: [CHANGES_ONLY]}
  - name: 15 of 32 are partitioned off
    partition:
      - [1..17]
      - [18..32]
    expect:
      quorate: {1: true, 16: true, 17: true, 18: false, 32: false}
      info: {1: {total_votes: 17, quorum: 17}, 32: {total_votes: 15, quorum: 17}}
      callbacks:
        middle:
          - nodelist: {ring: {nodeid: 1}, members: [1..17]}
          - quorum:
              quorate: true
              nodes: {1: member, 2: member, 3: member, 4: member, 5: member, 6: member, 7: member, 8: member, 9: member,
                      10: member, 11: member, 12: member, 13: member, 14: member, 15: member, 16: member, 17: member,
                      18: dead, 19: dead, 20: dead, 21: dead, 22: dead, 23: dead, 24: dead, 25: dead, 26: dead,
                      27: dead, 28: dead, 29: dead, 30: dead, 31: dead, 32: dead}
  - name: one more
    crash: 1
    expect:
      quorate: {16: false, 17: false, 18: false}
      info: {16: {total_votes: 16, quorum: 17}}
      callbacks: {middle: [nodelist: {ring: {nodeid: 2}}, quorum: {quorate: false}]}
  - heal: all
    expect:
      quorate: {2: true, 16: true, 32: true}
      info: {16: {total_votes: 31, quorum: 17}, 32: {total_votes: 31, quorum: 17}}
---
# corosync supports at most 384 nodes.
scenario: partition-384-nodes
description: In the largest cluster that corosync allows, 384 nodes, half of the nodes are inquorate, and half plus one are quorate.
tags: [partitions, big, undecided]
cluster:
  nodes: 384
steps:
  - start: {nodes: all, together: true}
    expect:
      quorate: {1: true, 192: true, 384: true}
      info: {384: {total_votes: 384, highest_expected: 384, quorum: 193}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 384, client: last, context: 2, flags: [CHANGES_ONLY]}
  - name: 192 nodes against all the others
    partition:
      - [1..192]
    expect:
      quorate: {1: false, 192: false, 193: false, 384: false}
      info: {1: {total_votes: 192, quorum: 193}, 384: {total_votes: 192, quorum: 193}}
      callbacks:
        one: [nodelist: {ring: {nodeid: 1}}, quorum: {quorate: false}]
        last: [nodelist: {ring: {nodeid: 193}}, quorum: {quorate: false}]
  - name: node 192 changes sides
    partition:
      - [1..191]
    expect:
      quorate: {1: false, 192: true, 193: true, 384: true}
      info: {192: {total_votes: 193, quorum: 193}}
      callbacks_include:
        one: [nodelist: {ring: {nodeid: 1}}, quorum: {quorate: false}]
        last: [nodelist: {ring: {nodeid: 192}}, quorum: {quorate: true}]
