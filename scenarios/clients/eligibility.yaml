scenario: client-eligibility
description: A tool removes a node with setexpected(E-1) and then setvotes(n, 0). The first call is rejected, because expected votes cannot go below the current total votes; the reverse order works.
tags: [clients, setexpected, setvotes, dispatch]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: thread, dispatch: manual, flags: [CURRENT, CHANGES, CHANGES_ONLY], context: 7}
    expect: {reply: OK}
  - name: a thread in blocking dispatch gets the snapshot at once
    dispatch: {node: 1, client: thread, type: BLOCKING}
    expect: {callbacks: {thread: [{nodelist: {context: 7, members: [1, 2, 3, 4]}}, {quorum: {context: 7, quorate: true}}]}}
  - setexpected: {node: 1, client: admin, votes: 3}
    expect: {reply: INVALID_PARAM, callbacks: {thread: []}, info: {1: {node_expected_votes: 4, quorum: 3}}}
  - setvotes: {node: 1, client: admin, of: 4, votes: 0}
    expect: {reply: OK, callbacks: {thread: []}, info: {1: [{node_expected_votes: 4, total_votes: 3, quorum: 3}, {of: 4, node_votes: 0}], 4: {node_votes: 0}}}
  - setexpected: {node: 1, client: admin, votes: 3}
    expect:
      reply: OK
      callbacks: {thread: [{expected_votes: {context: 7, expected_votes: 3}}]}
      info: {1: {node_expected_votes: 3, quorum: 2}, 4: {quorum: 2}}
  - name: the node without a vote and one other crash; the cluster stays quorate
    crash: [3, 4]
    expect: {quorate: {1: true, 2: true}, callbacks: {thread: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
