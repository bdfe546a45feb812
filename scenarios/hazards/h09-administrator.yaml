scenario: hazard-h09-setexpected
description: An administrator lowers expected votes in the minority partition while the majority is still running. Both are then quorate.
tags: [hazard, H9, setexpected]
cluster: {nodes: 5}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - partition: [[1, 2], [3, 4, 5]]
    expect: {quorate: {1: false, 3: true}}
  - setexpected: {node: 1, client: op, votes: 2}
    expect:
      reply: OK
      quorate: {1: true, 2: true, 3: true, 4: true, 5: true}
      split_brain: true
      callbacks_include: {a: [{expected_votes: {expected_votes: 2}}, {quorum: {context: 1, quorate: true}}]}
---
scenario: hazard-h09-cancel-wait
description: The nodes of a two_node cluster boot isolated from each other, and both wait. An administrator cancels wait_for_all on each, and both become quorate.
tags: [hazard, H9, H3, wait_for_all, two_node]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: all
  - partition: [[1], [2]]
  - crash: [1, 2]
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}, split_brain: false}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - cancel_wait_for_all: 1
    expect: {quorate: {1: true, 2: false}, split_brain: false, callbacks: {a: [{quorum: {context: 1, quorate: true}}]}}
  - cancel_wait_for_all: 2
    expect: {quorate: {1: true, 2: true}, split_brain: true}
