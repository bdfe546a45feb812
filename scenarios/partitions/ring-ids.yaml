# A new ring's sequence number is four more than the highest that its members know. It is
# stored on disk, and a booting daemon adds one to the stored value, so
# its first, single-node ring is five higher (recordings: rings 5, 9, 13, 17, 22).
scenario: partition-ring-ids-survive-restarts
description: The ring sequence number grows with every ring, even on a restarted node, so a program can tell an old ring from a new one.
tags: [partitions, ring-id, restart]
cluster:
  nodes: 3
choices: {} # an extra ring at a join would shift all later sequence numbers
steps:
  - start: 1
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 5}, members: [1]}, quorum]}}
  - start: 2
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 9}, members: [1, 2]}, quorum]}}
  - start: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 13}, members: [1, 2, 3]}, quorum]}}
  - crash: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 17}, members: [1, 2]}, quorum]}}
  - name: node 3 stored 13 and boots alone with 18, so the merged ring is 22
    start: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 22}, members: [1, 2, 3]}, quorum]}}
  - name: a clean stop counts as well
    stop: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 26}}, quorum]}}
  - start: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 31}}, quorum]}}
  - name: both partitions use the same sequence number, with different representatives
    partition: [[1], [2, 3]]
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 35}, members: [1]}, quorum: {quorate: false}]}}
  - trackstart: {node: 3, client: three, context: 3, flags: [CURRENT]}
    expect: {reply: OK, callbacks: {three: [nodelist: {ring: {nodeid: 2, seq: 35}, members: [2, 3]}, quorum: {quorate: true}]}}
  - heal: all
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 39}, members: [1, 2, 3]}, quorum]}}
---
scenario: partition-ring-ids-after-a-wipe
description: A node whose disk was wiped starts again with a low sequence number. The other nodes are far ahead, so the cluster's ring ids still grow.
tags: [partitions, ring-id, restart, wipe]
cluster:
  nodes: 3
choices: {} # an extra ring at a join would shift all later sequence numbers
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: {nodes: 3, wipe: true}
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 17}, members: [1, 2]}, quorum]}}
  - name: alone it has 5, below the others' 17, so the next ring is 21, not 22
    start: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 21}, members: [1, 2, 3]}, quorum]}}
  - name: not wiped this time
    crash: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 25}}, quorum]}}
  - start: 3
    expect: {callbacks: {one: [nodelist: {ring: {nodeid: 1, seq: 30}}, quorum]}}
