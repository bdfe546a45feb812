scenario: served-server-hears-a-node-no-more
description: Only packets from corosync-qdevice to qnetd are lost. It misses an echo reply and stops casting its vote.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - link: {from: 1, to: qnetd, up: false}
    expect: {quorate: {all: true}, info: {1: {total_votes: 2}, 2: {total_votes: 3}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
---
scenario: served-node-hears-the-server-no-more
description: Only packets from qnetd are lost. corosync-qdevice again misses its echo reply, and qnetd sees it disconnect.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - link: {from: qnetd, to: 1, up: false}
    expect: {quorate: {all: true}, info: {1: {total_votes: 2}, 2: {total_votes: 3}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
---
scenario: served-slow-way
description: A slow link to qnetd holds up the sync of a new ring only until the reply arrives.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - trackstart: {node: 1, client: t}
  - link: {from: 1, to: qnetd, latency: 1s}
  - link: {from: qnetd, to: 1, latency: 1s}
    expect: {info: {1: {total_votes: 3}}}
  - kill: 2
    expect: {quorate: {1: true}, callbacks: {t: [{nodelist: {members: [1]}}, {quorum: {quorate: true}}]}}
