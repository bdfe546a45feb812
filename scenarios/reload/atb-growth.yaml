scenario: reload-atb-grows
description: As a cluster grows from 2 to 3 to 4 nodes by reload, the tie breaker is disabled at the odd size and enabled again at the even one, on old and new nodes alike (recording reload-atb-grow-2-3-4).
tags: [reload, auto_tie_breaker, setting, unchecked-callbacks]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {info: {1: {flags: [QUORATE, AUTO_TIE_BREAKER]}}}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}]}
    expect:
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2, flags: [QUORATE]}, 2: {flags: [QUORATE]}}
      callbacks_include: {a: [{expected_votes: {expected_votes: 3}}]}
  - start: 3
    expect: {callbacks_include: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}]}
    expect:
      info: {1: {node_expected_votes: 4, quorum: 3, flags: [QUORATE, AUTO_TIE_BREAKER]}, 3: {flags: [QUORATE, AUTO_TIE_BREAKER]}}
  - start: 4
    expect: {info: {4: {flags: [QUORATE, AUTO_TIE_BREAKER]}}, quorate: {all: true}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}, split_brain: false, callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
