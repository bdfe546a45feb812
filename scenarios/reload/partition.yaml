scenario: reload-in-a-partition
description: A reload reaches only the caller's partition. The other nodes learn the raised votes when the partitions merge (recording reload-votes-in-partition).
tags: [reload, partition, H4]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: false}}
  - name: three of five votes
    reload: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}], on: [1, 2]}
    expect:
      quorate: {1: true, 2: true, 3: false, 4: false}
      info: {1: {node_votes: 2, node_expected_votes: 5, total_votes: 3, quorum: 3}, 3: [{node_expected_votes: 4, quorum: 3}, {of: 1, node_votes: 1}]}
      callbacks_include: {a: [{quorum: {context: 1, quorate: true}}, {expected_votes: {expected_votes: 5}}]}
      callbacks: {c: []}
      split_brain: false
  - heal: all
    expect:
      quorate: {all: true}
      info: {1: {node_expected_votes: 5, total_votes: 5}, 3: [{node_expected_votes: 5, total_votes: 5, quorum: 3}, {of: 1, node_votes: 2}]}
