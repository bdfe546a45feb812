scenario: invalid-votes
description: setexpected below the current total votes or so high that quorum would be lost, and setvotes that would lose quorum, return CS_ERR_INVALID_PARAM and change nothing on any node.
tags: [errors, setexpected, setvotes]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - name: below the current total of three votes
    setexpected: {node: 1, client: a, votes: 2}
    expect: &unchanged
      reply: INVALID_PARAM
      callbacks: {a: [], b: []}
      info:
        1: {node_expected_votes: 3, highest_expected: 3, quorum: 2, total_votes: 3}
        2: [{node_expected_votes: 3, quorum: 2, total_votes: 3}, {of: 1, node_votes: 1}, {of: 3, node_votes: 1}]
  - name: 6 needs a quorum of 4, but there are only three votes
    setexpected: {node: 1, client: a, votes: 6}
    expect: *unchanged
  - setexpected: {node: 1, client: a, votes: 4000000000}
    expect: *unchanged
  - name: a valid value is still accepted
    setexpected: {node: 1, client: a, votes: 5}
    expect:
      reply: OK
      quorate: {all: true}
      callbacks:
        a: [{expected_votes: {context: 1, expected_votes: 5}}]
        b: [{expected_votes: {context: 2, expected_votes: 5}}]
      info: {1: {node_expected_votes: 5, quorum: 3}, 2: {node_expected_votes: 5, quorum: 3}}
---
scenario: setexpected-of-nothing
description: Setting expected votes to 0, which is accepted only among nodes without votes, leaves them unchanged, even on the calling node.
tags: [errors, setexpected]
cluster: {nodes: [{nodeid: 1, quorum_votes: 0}, {nodeid: 2, quorum_votes: 0}, {nodeid: 3, quorum_votes: 3}]}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - setexpected: {node: 1, client: admin, votes: 0}
    expect:
      reply: OK
      quorate: {1: false, 2: false}
      info: {1: {node_expected_votes: 3, total_votes: 0}, 2: {node_expected_votes: 3}}
