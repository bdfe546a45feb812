# A daemon talks only to those on the nodelist that it has read, and hears no others
# (harness/truth/BEHAVIOUR.md, 55).
scenario: reload-new-node-that-others-do-not-list
description: A third node is in the files, but the first two have not read theirs again. It stays alone until they do.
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
  - name: the others read their files
    reload: {on: [1, 2]}
    expect:
      quorate: {all: true}
      members: {all: [1, 2, 3]}
      callbacks_include: {one: [expected_votes: {expected_votes: 3}, nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
---
# Recording node-taken-off-while-apart.
scenario: reload-node-taken-off-while-apart
description: Two of three are told that the third is no longer of the cluster, while it is cut off. When the network heals it still lists them, but they do not hear it.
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
    expect: {quorate: {all: true}, members: {all: [1, 2, 3]}}
