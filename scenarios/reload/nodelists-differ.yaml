# A daemon exchanges packets only with the nodes of the nodelist that it has loaded
# (harness/conform/truth/BEHAVIOUR.md, 55).
scenario: reload-new-node-that-others-do-not-list
description: A third node is added to the files, but the first two nodes have not reloaded. It stays alone until they do.
tags: [reload]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - reload: {nodes: 3, on: []}
  - start: 3
    expect:
      quorate: {1: true, 2: true, 3: false}
      members: {1: [1, 2], 3: [3]}
      callbacks: {one: []}
  - name: the first two nodes reload
    reload: {on: [1, 2]}
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks_include: {one: [expected_votes: {expected_votes: 3}, nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
---
# Recording node-taken-off-while-apart.
scenario: reload-node-taken-off-while-apart
description: Two of three nodes reload a nodelist without the third while it is isolated. When the network heals, it still lists them, but they ignore its packets.
tags: [reload, partition, inert-fault]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3]]
  - reload: {nodes: 2, on: [1, 2]}
    expect: {info: {1: {node_expected_votes: 2, quorum: 2}}}
  - heal: all
    expect:
      quorate: {1: true, 2: true, 3: false}
      members: {1: [1, 2], 3: [3]}
      callbacks: {three: []}
  - reload: {nodes: 3, on: [1, 2]}
    expect: {quorate: {all: true}, members: [1, 2, 3]}
