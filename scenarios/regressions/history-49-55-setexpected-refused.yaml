scenario: history-49-55-setexpected-refused
description: setexpected with a value that is too high or below the current total votes returns CS_ERR_INVALID_PARAM, and the rejected value appears nowhere (in 2016 it was shown; in 2020 the low value was accepted).
tags: [regression, setexpected, errors]
matrix:
  votes: [1, 2, 6, 100]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - setexpected: {node: 1, client: op, votes: "${votes}"}
    expect:
      reply: INVALID_PARAM
      callbacks: {c: []}
      info:
        1: {node_expected_votes: 3, highest_expected: 3, quorum: 2}
        2: {node_expected_votes: 3, highest_expected: 3}
        3: [{node_expected_votes: 3}, {of: 1, node_expected_votes: 3}]
---
scenario: history-55-inquorate-may-set-more
description: An inquorate cluster accepts any value at or above its total votes.
tags: [regression, setexpected]
matrix:
  votes: [2, 9, 100]
cluster: {nodes: 5}
steps:
  - start: [1, 2]
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - setexpected: {node: 1, client: op, votes: 1}
    expect: {reply: INVALID_PARAM, callbacks: {b: []}}
  - setexpected: {node: 1, client: op, votes: "${votes}"}
    expect:
      reply: OK
      callbacks_include: {b: [{expected_votes: {expected_votes: "${votes}"}}]}
      info: {1: {node_expected_votes: "${votes}"}, 2: {node_expected_votes: "${votes}"}}
