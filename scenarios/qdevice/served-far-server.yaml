scenario: served-server-too-far-to-connect
description: Connecting to qnetd takes three round trips. Here that is 1.2 s, longer than connect_timeout, so corosync-qdevice never connects.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {connect_timeout: 1000}}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - link: {from: 1, to: qnetd, latency: 200ms}
    settle: false
  - link: {from: qnetd, to: 1, latency: 200ms}
    settle: false
  - start: 1
  - wait: 20s
    expect: {quorate: {1: false}, info: {1: {total_votes: 1}}}
  - name: 0.9 s is within the timeout
    link: {from: 1, to: qnetd, latency: 100ms}
    expect: {quorate: {1: true}, info: {1: {total_votes: 2}}}
---
scenario: served-way-back-to-the-server
description: TCP retransmits the first packet of a connection after 1, 3 and 7 s. corosync-qdevice therefore reconnects at most 4 s after the network heals, without waiting for its next attempt.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
matrix: {cut: [22s, 24s, 26s, 28s, 30s, 32s]}
steps:
  - start: all
  - kill: 2
  - partition: [[1], [2, qnetd]]
    settle: false
  - wait: ${cut}
    settle: false
  - heal: all
    settle: false
  - wait: 4500ms
    settle: false
    expect: {quorate: {1: true}}
  - wait: 1s
    settle: false
---
scenario: served-short-cut-costs-quorum
description: The last node is cut off from qnetd for 0.85 s. The message that corosync-qdevice sent meanwhile is retransmitted 1.4 s after it was lost, just after qnetd has timed out the client.
tags: [qdevice, qnetd, undecided]
simulated_only: it depends on the exact moment at which TCP retransmits one segment
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 2500}}}
totem: {token: 1000, token_coefficient: 0}
choices: {} # the cut must hit one heartbeat
steps:
  - start: all
  - kill: 2
  - qdevice_stop: 1
  - qdevice_start: 1 # from now on it sends qnetd a heartbeat every 2 s
  - trackstart: {node: 1, client: t, callbacks: [quorum]}
    after: 0s
  - wait: 11850ms
    settle: false
  - partition: [[1], [2, qnetd]]
    settle: false
  - wait: 850ms
    settle: false
  - heal: all
    settle: false
  - wait: 8s
    settle: false
    expect: {callbacks: {t: [{quorum: {quorate: false}}, {quorum: {quorate: true}}]}}
