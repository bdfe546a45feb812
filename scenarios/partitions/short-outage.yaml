# Three nodes: knet pings each second, and the token timeout is 3650 ms.
scenario: partition-short-cut-forms-a-new-ring
description: A cut of three seconds takes knet's links down. They return only after the token timeout, so the same members form a new ring, and keep quorum.
tags: [partitions, heal, timing]
cluster: {nodes: 3}
choices: {} # in other orders, the survivors form a ring before the links return
steps:
  - start: all
  - wait: 10s # a new link has a longer timeout
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - isolate: 3
  - heal: all
    after: 3s
    expect: {callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
---
scenario: partition-short-pause-forms-a-new-ring
description: A pause of three seconds takes knet's links down too, and the same members form a new ring.
tags: [partitions, pause, timing]
cluster: {nodes: 3}
choices: {} # in other orders, the survivors form a ring before the links return
steps:
  - start: all
  - wait: 10s # a new link has a longer timeout
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - pause: 3
  - resume: 3
    after: 3s
    expect: {callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
