scenario: history-57-refused-reload-changes-nothing
description: A reload that fails validation is not partly applied (in 2020 votequorum used a half-updated map).
tags: [regression, reload]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, last_man_standing: 1}}
steps:
  - start: [1, 2, 3, 4]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {auto_tie_breaker: 1, last_man_standing: 1, expected_votes: 9}, nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}, {nodeid: 5}]}
    expect:
      callbacks: {a: []}
      info:
        1: {node_votes: 1, node_expected_votes: 4, quorum: 3, flags: [QUORATE, LAST_MAN_STANDING, AUTO_TIE_BREAKER]}
        4: {node_expected_votes: 4, quorum: 3}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}, split_brain: false}
