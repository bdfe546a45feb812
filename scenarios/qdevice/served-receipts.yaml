scenario: served-receipt-for-a-vote-called-off
description: Node 4 has a slow link to qnetd. By the time its acknowledgement of the withdrawn vote arrives, the cluster is splitting differently, and qnetd assigns no vote until all nodes have reported.
tags: [qdevice, qnetd]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 5000, sync_timeout: 10000}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - wait: 3s
  - link: {from: 4, to: qnetd, latency: 600ms}
    settle: false
  - link: {from: qnetd, to: 4, latency: 600ms}
    settle: false
  - partition: [[1, 2, 3], [4]]
  - wait: 2300ms
    settle: false
  - partition: [[1, 2], [3, 4]]
    settle: false
  - wait: 15s
    expect: {split_brain: false, quorate: {1: true, 2: true, 3: false, 4: false}}
---
scenario: served-receipt-that-takes-the-vote
description: qnetd is 500 ms away. Two rings form within one round trip, and qnetd mistakes acknowledgements of the first vote for those of the second. These nodes miss the second vote, so their sync is held up for the full sync_timeout, and they run without the device's vote until the next ring.
tags: [qdevice, qnetd]
cluster: {nodes: 5, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 5000, sync_timeout: 10000}}}
totem: {transport: udpu, token: 1000, token_coefficient: 0} # knet takes longer to bring a link up
choices: {} # the two rings must form within one round trip
steps:
  - start: all
  - partition: [[1, 2], [3], [4], [5]]
  - link: {from: all, to: qnetd, latency: 500ms}
    settle: false
  - link: {from: qnetd, to: all, latency: 500ms}
    settle: false
  - partition: [[1, 2, 3], [4], [5]]
  - wait: 1700ms
    settle: false
  - partition: [[1, 2, 3, 4], [5]]
    settle: false
  - wait: 5s
    settle: false
    expect: {info: {4: {total_votes: 5}}}
  - wait: 15s
    expect:
      quorate: {5: false, others: true}
      info: {1: {total_votes: 4}, 2: {total_votes: 4}, 3: {total_votes: 4}, 4: {total_votes: 5}}
  - name: the next ring gets the vote
    partition: [[1, 2, 3], [4], [5]]
    expect: {info: {1: {total_votes: 4}, 2: {total_votes: 4}, 3: {total_votes: 4}, 4: {total_votes: 1}}}
