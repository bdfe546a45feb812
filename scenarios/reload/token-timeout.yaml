scenario: reload-makes-the-token-timeout-longer
description: The token timeout depends on the number of nodes in the most recently loaded file. A crash is reported after 8.0 s with 3 nodes, and after 15.2 s with 8 listed, even if only 3 are running.
tags: [reload, timing]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - reload: {nodes: 8, quorum: {expected_votes: 3}}
  - name: with the old timeout, the crash would be reported here
    crash: 3
    expect: {callbacks: {a: []}}
  - name: it is reported now
    after: 9s
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
---
scenario: reload-of-the-token-timeout
description: |
  A shorter token timeout applies from the reload on, even if only one node has loaded it: the first node to time out makes the others form a new ring.
  Confirmed on real daemons (3.1.7).
tags: [reload, timing]
simulated_only: it allows 3 s for a ring, and real daemons need 3.2 s if only node 2 has reloaded
matrix:
  "on": [[1], [2], [1, 2, 3]]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - reload: {totem: {token: 600ms}, on: "${on}"}
  - crash: 3
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - after: 3s
    expect: {quorate: {1: true, 2: true}}
