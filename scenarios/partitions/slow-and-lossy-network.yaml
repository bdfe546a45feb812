# Latency, jitter and loss within totem's tolerance change when callbacks arrive, but not
# their content. Each seed gives different delays and losses.
scenario: partition-slow-and-lossy-network
description: On a slow network that loses packets every change still ends in the same members and the same quorum, with a nodelist and then a quorum callback for each ring.
tags: [partitions, network, seed]
matrix:
  seed: [1, 2, 3, 4, 5, 6, 7, 8]
  loss: [0%, 3%]
seed: "${seed}"
network: {latency: 5ms, jitter: 20ms, loss: "${loss}"}
cluster:
  nodes: 5
totem: {transport: udpu} # with knet, lost pings also take links down
steps:
  - start: all
    expect: {quorate: {all: true}, members: [1, 2, 3, 4, 5]}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 5, client: five, context: 5, flags: [CHANGES_ONLY]}
  - partition: [[1, 2, 3], [4, 5]]
    expect:
      quorate: {4: false, 5: false, others: true}
      members: {1: [1, 2, 3], 4: [4, 5]}
      split_brain: false
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}]
        five: [nodelist: {members: [4, 5]}, quorum: {quorate: false, nodes: {1: dead, 2: dead, 3: dead, 4: member, 5: member}}]
  - name: a request from one side only
    setexpected: {node: 2, client: admin, votes: 4}
    expect:
      reply: OK
      callbacks_include: {one: [expected_votes: {expected_votes: 4}]}
  - heal: all
    expect:
      quorate: {all: true}
      members: [1, 2, 3, 4, 5]
      info: {1: {total_votes: 5, quorum: 3}, 5: {total_votes: 5, quorum: 3}}
  - crash: [1, 2, 3]
    expect:
      quorate: {4: false, 5: false}
      members: {4: [4, 5]}
