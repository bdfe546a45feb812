# votequorum(5), two_node: quorum is set artificially to 1, and wait_for_all comes with it.
scenario: feature-two-node
description: In a two_node cluster, either node stays quorate when the other fails. Neither becomes quorate if it starts alone, because two_node enables wait_for_all.
tags: [features, two-node, wait-for-all, manual]
matrix:
  # example configurations 1 and 2 of the manual page
  config: [{expected_votes: 2, two_node: 1}, {two_node: 1}]
cluster:
  nodes: 2
  quorum: "${config}"
steps:
  - name: enough votes for quorum, but not all nodes have been seen
    start: 1
    expect:
      quorate: {1: false}
      info: {1: {highest_expected: 2, total_votes: 1, quorum: 1, flags: [TWONODE, WAIT_FOR_ALL]}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 2
    expect:
      quorate: {1: true, 2: true}
      info: {2: {total_votes: 2, quorum: 1, flags: [TWONODE, WAIT_FOR_ALL, QUORATE]}}
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
  - name: quorate with half of the votes, and the callback reports it
    crash: 2
    expect:
      quorate: {1: true}
      info: {1: {highest_expected: 2, total_votes: 1, quorum: 1, flags: [TWONODE, WAIT_FOR_ALL, QUORATE]}}
      callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: true, nodes: {1: member, 2: dead}}]}
  - name: the restarted node joins a quorate node, so it does not wait
    start: 2
    expect: {quorate: {1: true, 2: true}}
  - name: the same with the roles swapped
    stop: 1
    expect: {quorate: {2: true}, info: {2: {total_votes: 1, quorum: 1}}}
  - name: a node that starts alone after both were down waits again
    crash: 2
  - start: 2
    expect: {quorate: {2: false}, info: {2: {quorum: 1, flags: [TWONODE, WAIT_FOR_ALL]}}}
  - start: 1
    expect: {quorate: {1: true, 2: true}}
---
# "It is still possible to override wait_for_all by explicitly setting it to 0."
scenario: feature-two-node-without-wait-for-all
description: With wait_for_all set to 0, a node of a two_node cluster is quorate as soon as it starts alone. This is the startup race that wait_for_all prevents.
tags: [features, two-node, wait-for-all, manual]
cluster:
  nodes: 2
  quorum: {two_node: 1, wait_for_all: 0}
steps:
  - start: 1
    expect:
      quorate: {1: true}
      info: {1: {highest_expected: 2, total_votes: 1, quorum: 1, flags: [TWONODE, QUORATE]}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 2
    expect:
      quorate: {1: true, 2: true}
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
  - stop: 2
    expect:
      quorate: {1: true}
      callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: true, nodes: {1: member, 2: dead}}]}
---
# "If more than 2 nodes join the cluster, the two_node option is automatically
# disabled." It applies again with two nodes (recording two-node-third-joins-and-leaves).
scenario: feature-two-node-and-a-third
description: As soon as a third node joins, a two_node cluster needs a majority, and with two present its quorum is 1 again.
tags: [features, two-node, expected-votes, manual, setting]
cluster:
  nodes: 3
  quorum: {two_node: 1, wait_for_all: 0, expected_votes: 2}
steps:
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 2, quorum: 1}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 3
    expect:
      quorate: {all: true}
      info: {1: {highest_expected: 3, total_votes: 3, quorum: 2, flags: [TWONODE, QUORATE]}}
      callbacks_include: {one: [expected_votes: {expected_votes: 3}, quorum: {quorate: true}]}
      callbacks_last: {one: [nodelist: {members: [1, 2, 3]}, expected_votes: {expected_votes: 3}]}
  - stop: 3
    expect:
      quorate: {1: true, 2: true}
      info: {1: {highest_expected: 3, total_votes: 2, quorum: 1}}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - stop: 2
    expect:
      quorate: {1: true}
      info: {1: {total_votes: 1, quorum: 1}}
      callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: true}]}
---
scenario: feature-two-node-gives-way-to-the-tie-breaker
description: two_node combined with auto_tie_breaker is disabled, so quorum is 2 and only the node with the lower id stays quorate alone. The wait_for_all implied by two_node remains on.
tags: [features, two-node, auto-tie-breaker, wait-for-all, setting]
cluster:
  nodes: 2
  quorum: {two_node: 1, auto_tie_breaker: 1}
steps:
  - start: 1
    expect: {quorate: {1: false}, info: {1: {quorum: 2, flags: [WAIT_FOR_ALL, AUTO_TIE_BREAKER]}}}
  - start: 2
    expect: {quorate: {all: true}, info: {1: {quorum: 2, flags: [WAIT_FOR_ALL, AUTO_TIE_BREAKER, QUORATE]}}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - partition: [[1], [2]]
    expect:
      quorate: {1: true, 2: false}
      split_brain: false
      info: {1: {total_votes: 1, quorum: 2}, 2: {total_votes: 1, quorum: 2, flags: [WAIT_FOR_ALL, AUTO_TIE_BREAKER]}}
      callbacks: {two: [nodelist: {members: [2]}, quorum: {quorate: false}]}
  - heal: all
    expect: {quorate: {all: true}, callbacks_include: {two: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
  - crash: 1
    expect: {quorate: {2: false}}
---
scenario: two-node-with-downscale
description: With allow_downscale, a clean stop removes the node from expected votes. With two_node, one node is a quorum either way.
tags: [features, two-node, downscale]
cluster: {nodes: 2, quorum: {two_node: 1, allow_downscale: 1}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - stop: 1
    expect: {quorate: {2: true}, info: {2: {quorum: 1, total_votes: 1, highest_expected: 1}}}
---
scenario: feature-two-node-setvotes
description: With two_node, quorum is 1, and setvotes rejects a value if half of the resulting total votes, rounded down, would exceed that.
tags: [features, two-node, setvotes]
cluster:
  nodes: 2
  quorum: {two_node: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - setvotes: {node: 1, client: op, of: 2, votes: 3}
    expect: {reply: INVALID_PARAM, callbacks: {one: []}, info: {1: {of: 2, node_votes: 1}}}
  - setvotes: {node: 1, client: op, of: 2, votes: 2}
    expect: {reply: OK, info: {1: [{of: 2, node_votes: 2}, {total_votes: 3, quorum: 1}]}}
