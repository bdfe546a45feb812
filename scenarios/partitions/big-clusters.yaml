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
      - [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17]
      - [18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32]
    expect:
      quorate: {1: true, 16: true, 17: true, 18: false, 32: false}
      info: {1: {total_votes: 17, quorum: 17}, 32: {total_votes: 15, quorum: 17}}
      callbacks:
        middle:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17]}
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
tags: [partitions, big]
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
      - [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30,
         31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58,
         59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86,
         87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111,
         112, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122, 123, 124, 125, 126, 127, 128, 129, 130, 131, 132, 133,
         134, 135, 136, 137, 138, 139, 140, 141, 142, 143, 144, 145, 146, 147, 148, 149, 150, 151, 152, 153, 154, 155,
         156, 157, 158, 159, 160, 161, 162, 163, 164, 165, 166, 167, 168, 169, 170, 171, 172, 173, 174, 175, 176, 177,
         178, 179, 180, 181, 182, 183, 184, 185, 186, 187, 188, 189, 190, 191, 192]
    expect:
      quorate: {1: false, 192: false, 193: false, 384: false}
      info: {1: {total_votes: 192, quorum: 193}, 384: {total_votes: 192, quorum: 193}}
      callbacks:
        one: [nodelist: {ring: {nodeid: 1}}, quorum: {quorate: false}]
        last: [nodelist: {ring: {nodeid: 193}}, quorum: {quorate: false}]
  - name: node 192 changes sides
    partition:
      - [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30,
         31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58,
         59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86,
         87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111,
         112, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122, 123, 124, 125, 126, 127, 128, 129, 130, 131, 132, 133,
         134, 135, 136, 137, 138, 139, 140, 141, 142, 143, 144, 145, 146, 147, 148, 149, 150, 151, 152, 153, 154, 155,
         156, 157, 158, 159, 160, 161, 162, 163, 164, 165, 166, 167, 168, 169, 170, 171, 172, 173, 174, 175, 176, 177,
         178, 179, 180, 181, 182, 183, 184, 185, 186, 187, 188, 189, 190, 191]
    expect:
      quorate: {1: false, 192: true, 193: true, 384: true}
      info: {192: {total_votes: 193, quorum: 193}}
      callbacks_include:
        one: [nodelist: {ring: {nodeid: 1}}, quorum: {quorate: false}]
        last: [nodelist: {ring: {nodeid: 192}}, quorum: {quorate: true}]
