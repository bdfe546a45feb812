# Recording explored-lms-atb (its second outcome): node 3, which can reach node 1, does not
# wait for the token timeout; nodes 2 and 4, which only lost a member, do.
scenario: partition-changed-sides
description: A node that moves to another partition forms its new ring before the nodes it left form theirs.
tags: [partitions, direct-move]
simulated_only: it expects a ring within a fixed wait, and real daemons take another round of timeouts here
cluster:
  nodes: 4
totem: {transport: udpu, token: 600ms} # with knet, node 3 first waits for its new link
choices: {} # the order of the two rings is the subject
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - partition: [[1], [2, 3, 4]]
  - name: node 3 changes sides
    partition: [[1, 3], [2, 4]]
  - name: its new ring has formed
    wait: 3s
    settle: false
    expect: {members: {1: [1, 3], 3: [1, 3], 2: [2, 3, 4], 4: [2, 3, 4]}}
  - name: the other two have formed theirs
    wait: 1300ms
    settle: false
    expect: {members: {1: [1, 3], 3: [1, 3], 2: [2, 4], 4: [2, 4]}}
