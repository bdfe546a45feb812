scenario: reload-votes
description: A reload changes a node's votes cluster-wide. Expected votes and quorum follow, up and down, and the new values decide the next membership change (recording reload-votes).
tags: [reload]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3, quorum_votes: 3}]}
    expect:
      info:
        1: [{node_votes: 1, node_expected_votes: 5, total_votes: 5, quorum: 3}, {of: 3, node_votes: 3}]
        2: {node_expected_votes: 5, total_votes: 5, quorum: 3}
        3: {node_votes: 3, node_expected_votes: 5}
      callbacks_include:
        a: [{expected_votes: {context: 1, expected_votes: 5}}]
        b: [{expected_votes: {context: 2, expected_votes: 5}}]
  - crash: 3
    expect:
      quorate: {1: false, 2: false}
      callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}], b: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}]}
  - start: 3
    expect: {quorate: {all: true}, info: {1: [{total_votes: 5}, {of: 3, node_votes: 3}]}}
  - name: and back
    reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}]}
    expect:
      info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2}, 2: {node_expected_votes: 3, quorum: 2}, 3: {node_votes: 1, node_expected_votes: 3}}
      callbacks_include: {a: [{expected_votes: {context: 1, expected_votes: 3}}]}
  - crash: 3
    expect: {quorate: {1: true, 2: true}}
