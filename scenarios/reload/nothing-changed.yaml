scenario: reload-nothing-changed
description: Reloading an unchanged file triggers no callback and changes no value, except that it undoes setexpected and setvotes (recordings reload-nothing-changed, reload-after-setexpected).
tags: [reload, setexpected]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {}
    expect: {callbacks: {a: []}, info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2, flags: [QUORATE]}}}
  - setexpected: {node: 2, client: op, votes: 5}
    expect: {reply: OK, callbacks: {a: [{expected_votes: {context: 1, expected_votes: 5}}]}}
  - reload: {}
    expect:
      info: {1: {node_expected_votes: 3, quorum: 2}, 2: {node_expected_votes: 3, quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}
      callbacks_include: {a: [{expected_votes: {context: 1, expected_votes: 3}}]}
  - setvotes: {node: 2, client: op, of: 3, votes: 3}
    expect: {reply: OK, info: {1: {total_votes: 5, node_expected_votes: 5, quorum: 3}}}
  - reload: {}
    expect: {info: {1: [{total_votes: 3, node_expected_votes: 3, quorum: 2}, {of: 3, node_votes: 1}]}}
