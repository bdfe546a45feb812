scenario: device-votes-not-expected-at-a-start
description: Confirmed on real daemons (3.1.7). A starting node does not expect the device's votes until it has seen them. On the same ring, it is quorate with 2 of 3, while the older member is inquorate with 2 of 4 (hazard H17).
tags: [qdevice, I2, H17]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1}}}
choices: {} # in other orders, the older member adopts the lower value
steps:
  - start: all
  - trackstart: {node: 1, client: a}
  - crash: [2, 3]
  - start: 3
    expect: {members: {1: [1, 3]}, quorate: {1: false, 3: true}, info: {1: {highest_expected: 4, quorum: 3}, 3: {highest_expected: 3, quorum: 2}}}
---
scenario: served-one-waits-for-all
description: Confirmed on real daemons. The last node is quorate through its device's votes. A node that rejoins waits for all nodes, and stays inquorate on the same ring (hazard H16).
tags: [qdevice, qnetd, lms, wait_for_all, I2, H16]
cluster: {nodes: 3, qnetd: true, quorum: {wait_for_all: 1, device: {model: net, net: {algorithm: lms}}}}
totem: {transport: udpu} # with knet, the other node may be the quorate one
choices: {} # in other orders, node 1 is the quorate one
steps:
  - start: all
  - stop: 1
  - stop: 2
    expect: {quorate: {3: true}}
  - start: 1
    expect: {members: {1: [1, 3]}, quorate: {1: false, 3: true}}
  - start: 2
    expect: {quorate: {all: true}}
