# Nodes beyond expected_votes raise it. Every member that sees more votes than it
# expects notifies its trackers, during the sync: after the nodelist, before quorum.
scenario: flags-expected-votes-grow-with-joins
description: Nodes that join beyond expected_votes raise it on every member. With CHANGES or CHANGES_ONLY, trackers get the expected_votes callback between the nodelist and quorum callbacks.
tags: [flags, changes, expected-votes, setting]
matrix:
  flags: [2, 4, 6]
cluster:
  nodes: 3
  quorum: {expected_votes: 2}
choices: {} # in other orders, expected_votes precedes the nodelist or is repeated
steps:
  - start: 1
  - trackstart: {node: 1, client: a, context: 1, flags: "${flags}"}
    expect: {reply: OK}
  - name: as many as expected; nothing is raised
    start: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
  - name: one more (recording expected-less-than-nodes)
    start: 3
    expect:
      info: {1: {node_expected_votes: 3, highest_expected: 3, quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - expected_votes: {context: 1, expected_votes: 3}
          - quorum: {context: 1, quorate: true}
  - name: expected votes never drop automatically
    stop: 3
    expect:
      info: {1: {node_expected_votes: 3, quorum: 2}}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
