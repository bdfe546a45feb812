# The order in which nodes merge is not fixed; some seeds differ from the default run.
scenario: partition-together-start
description: Nodes that all boot at the same time end up in one ring and agree on quorum and votes, in whatever order they merge.
tags: [partitions, boot, seed]
matrix:
  seed: [1, 2, 3, 4, 5]
  nodes: [2, 3, 6]
seed: "${seed}"
cluster:
  nodes: "${nodes}"
steps:
  - start: {nodes: all, together: true}
    expect:
      quorate: {all: true}
      split_brain: false
      info:
        1: {node_state: member, total_votes: "${nodes}", highest_expected: "${nodes}", flags: [QUORATE]}
        2: {node_state: member, total_votes: "${nodes}", highest_expected: "${nodes}", flags: [QUORATE]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {two: [nodelist: {ring: {nodeid: 1}}, quorum: {quorate: true}]}}
