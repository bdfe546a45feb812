scenario: history-39-cancel-wait-for-all
description: If the peer is down at boot, cancel_wait_for_all ends the wait for every member of the partition (in 2014 there was no way to do so).
tags: [regression, wait_for_all, two_node]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: 1
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {quorate: {1: false}}
  - cancel_wait_for_all: 1
    expect: {quorate: {1: true}, callbacks: {a: [{quorum: {context: 1, quorate: true, nodes: [[1, member]]}}]}}
---
scenario: history-39-cancelled-cluster-wide
description: Cancelling wait_for_all on one node ends the wait for both members of the partition.
tags: [regression, wait_for_all]
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - cancel_wait_for_all: 2
    expect: {quorate: {1: true, 2: true}, callbacks: {a: [{quorum: {context: 1, quorate: true}}]}}
