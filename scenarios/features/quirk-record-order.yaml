# Q1: records are kept in the order of ids, but the first one, which is the node's own,
# stays last. Recordings order-*.
scenario: quirk-record-order
description: The node list in quorum callbacks is sorted by id, except that the local node comes last, after any higher ids. Programs must not rely on the order.
tags: [features, quirk, record-order]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CURRENT]}
    expect: {callbacks: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {nodes: [[2, member], [3, member], [4, member], [5, member], [1, member]]}]}}
  - trackstart: {node: 3, client: three, flags: [CURRENT]}
    expect: {callbacks: {three: [nodelist, quorum: {nodes: [[1, member], [2, member], [4, member], [5, member], [3, member]]}]}}
  - name: the local node has the highest id, so the list looks sorted
    trackstart: {node: 5, client: five, flags: [CURRENT]}
    expect: {callbacks: {five: [nodelist, quorum: {nodes: [[1, member], [2, member], [3, member], [4, member], [5, member]]}]}}
  - name: dead nodes keep their positions
    crash: 4
  - trackstart: {node: 3, client: three, flags: [CURRENT]}
    expect: {callbacks: {three: [nodelist, quorum: {nodes: [[1, member], [2, member], [4, dead], [5, member], [3, member]]}]}}
---
scenario: quirk-record-order-off
description: Without the quirk, the node list is sorted by id on every node.
tags: [features, quirk, record-order]
matrix:
  node: [1, 2, 3, 4, 5]
cluster:
  nodes: 5
  quirks: {record-order: false}
steps:
  - start: all
  - trackstart: {node: "${node}", client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist, quorum: {nodes: [[1, member], [2, member], [3, member], [4, member], [5, member]]}]}}
