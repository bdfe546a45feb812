scenario: history-24-setexpected-names-no-node
description: The message that sets expected votes names no node, and every member applies it (in 2012 it was dropped if its node id was unknown).
tags: [regression, setexpected]
cluster: {nodes: [{nodeid: 5}, {nodeid: 9}, {nodeid: 70}]}
steps:
  - start: all
  - trackstart: {node: 9, client: b, flags: [CHANGES], context: 9}
  - setexpected: {node: 70, client: op, votes: 5}
    expect:
      reply: OK
      callbacks: {b: [{expected_votes: {context: 9, expected_votes: 5}}]}
      info:
        5: [{node_expected_votes: 5, quorum: 3}, {of: 9, node_expected_votes: 5}]
        9: {node_expected_votes: 5, quorum: 3}
        70: {node_expected_votes: 5, quorum: 3}
  - setexpected: {node: 5, client: op, votes: 3}
    expect: {reply: OK, info: {9: {node_expected_votes: 3, quorum: 2}, 70: {node_expected_votes: 3, quorum: 2}}}
