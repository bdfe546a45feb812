# votequorum(5), VARIOUS NOTES: the two ways to change a node's votes.
scenario: feature-votes-in-the-nodelist
description: quorum_votes in the nodelist sets each node's votes. Expected votes, quorum and getinfo on every other node reflect them.
tags: [features, votes, manual]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 3}
    - {nodeid: 2}
    - {nodeid: 3, quorum_votes: 2}
steps:
  - start: all
    expect:
      info:
        2:
          - {node_votes: 1, node_expected_votes: 6, highest_expected: 6, total_votes: 6, quorum: 4}
          - {of: 1, node_id: 1, node_votes: 3, node_state: member}
          - {of: 3, node_id: 3, node_votes: 2, node_state: member}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - name: 3 of 6 is only half
    partition: [[1], [2, 3]]
    expect: {quorate: {all: false}, callbacks: {two: [nodelist, quorum: {quorate: false}]}}
  - name: 4 of 6
    partition: [[1, 2], [3]]
    expect:
      quorate: {1: true, 2: true, 3: false}
      callbacks_include: {two: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
---
# Example 2, deprecated: quorum { expected_votes: 2, votes: 2 }, without a nodelist.
scenario: feature-votes-in-the-quorum-section
description: Without a nodelist, quorum.votes sets the votes of every node. With the manual's example of two votes and two expected, one node is quorate alone.
tags: [features, votes, manual, setting]
cluster:
  nodes: 2
  nodelist: false
  quorum: {expected_votes: 2, votes: 2}
steps:
  - start: 1
    expect: {quorate: {1: true}, info: {1: {node_votes: 2, highest_expected: 2, total_votes: 2, quorum: 2}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - name: together they have 4
    start: 2
    expect:
      info: {1: {node_votes: 2, highest_expected: 4, total_votes: 4, quorum: 3}}
      callbacks_include: {one: [expected_votes: {expected_votes: 4}, quorum: {quorate: true}]}
      callbacks_last: {one: [nodelist: {members: [1, 2]}, expected_votes: {expected_votes: 4}]}
---
# "In the event that both nodelist and quorum { votes: } are defined, the value from
# the nodelist will be used." Recording quorum-votes-key-with-nodelist.
scenario: feature-votes-of-the-nodelist-win
description: With a nodelist, quorum.votes is ignored, even for nodes without quorum_votes.
tags: [features, votes, manual]
cluster:
  nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}]
  quorum: {votes: 5}
steps:
  - start: all
    expect: {info: {1: [{node_votes: 2, highest_expected: 3, total_votes: 3, quorum: 2}, {of: 2, node_votes: 1}]}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - crash: 1
    expect: {quorate: {2: false}, callbacks: {two: [nodelist, quorum: {quorate: false}]}}
---
scenario: feature-votes-set-at-run-time
description: setvotes changes a node's votes cluster-wide until that node restarts. It rejects a change that would lose quorum, and never lowers expected votes.
tags: [features, votes, setvotes]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - setvotes: {node: 1, client: admin, of: 3, votes: 3}
    expect:
      reply: OK
      info: {1: [{highest_expected: 7, total_votes: 7, quorum: 4}, {of: 3, node_votes: 3}], 2: {of: 3, node_votes: 3}, 3: {node_votes: 3}}
      callbacks: {two: [expected_votes: {expected_votes: 7}]}
  - name: zero votes are allowed as long as quorum is kept
    setvotes: {node: 1, client: admin, of: 2, votes: 0}
    expect:
      reply: OK
      info: {2: {node_votes: 0, total_votes: 6, quorum: 4}}
      callbacks: {two: []}
  - name: 3 votes of 7 expected would be too few
    setvotes: {node: 1, client: admin, of: 3, votes: 0}
    expect:
      reply: INVALID_PARAM
      info: {1: [{total_votes: 6}, {of: 3, node_votes: 3}], 3: {node_votes: 3}}
      callbacks: {two: []}
  - name: node 9 is unknown
    setvotes: {node: 1, client: admin, of: 9, votes: 1}
    expect: {reply: NAME_NOT_FOUND, callbacks: {two: []}}
  - setvotes: {node: 1, client: admin, of: 2, votes: 1}
    expect: {reply: OK, info: {2: {node_votes: 1, total_votes: 7, quorum: 4}}}
  - name: two nodes with 4 of 7 votes against three
    partition: [[2, 3], [1, 4, 5]]
    expect:
      quorate: {2: true, 3: true, others: false}
      callbacks: {two: [nodelist: {members: [2, 3]}, quorum: {quorate: true}]}
  - heal: all
    expect: {quorate: {all: true}, info: {1: {of: 3, node_votes: 3}, 3: {node_votes: 3, total_votes: 7}}}
  - crash: 3
    expect: {quorate: {1: true}, info: {1: {total_votes: 4, quorum: 4}}}
  - name: node 3 is back to its configured votes
    start: 3
    expect: {info: {1: [{highest_expected: 7, total_votes: 5, quorum: 4}, {of: 3, node_votes: 1}], 3: {node_votes: 1, highest_expected: 7, quorum: 4}}}
---
scenario: votes-of-a-list-in-any-order
description: A node uses the votes listed for its own id, whatever the order of the nodelist.
tags: [features, votes]
cluster: {nodes: [{nodeid: 3, quorum_votes: 4}, {nodeid: 2, quorum_votes: 2}, {nodeid: 1}]}
steps:
  - start: all
  - trackstart: {node: 3, client: a, flags: [CURRENT]}
    expect: {info: {1: {node_votes: 1}, 2: {node_votes: 2}, 3: {node_votes: 4, total_votes: 7, quorum: 4}}, callbacks_include: {a: [quorum: {quorate: true}]}}
