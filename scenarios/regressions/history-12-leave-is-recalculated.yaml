scenario: history-12-leave-is-recalculated
description: After each leave, clean or not, quorum is recalculated and reported once, on the new ring (in 2012 leaves in the transitional configuration were missed).
tags: [regression, sync]
matrix:
  how: [stop, crash]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - "${how}": 2
    expect:
      info: {1: {total_votes: 3, quorum: 3}}
      callbacks: {a: [{nodelist: {members: [1, 3, 4]}}, {quorum: {quorate: true, nodes: {1: member, 2: dead, 3: member, 4: member}}}]}
  - "${how}": 4
    expect:
      info: {1: {total_votes: 2, quorum: 3}}
      callbacks: {a: [{nodelist: {members: [1, 3]}}, {quorum: {quorate: false, nodes: {1: member, 2: dead, 3: member, 4: dead}}}]}
