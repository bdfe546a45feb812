# Nodes start with a value left in the expected votes tracking file by an earlier run of the cluster.
scenario: feature-stored-expected-votes
description: A node with seven stored expected votes joins a three-node cluster, which then needs four votes and is inquorate. Without tracking, the file is ignored.
tags: [features, tracking, hazard, H10]
matrix: {tracking: [0, 1]}
cluster:
  nodes: 3
  quorum: {expected_votes_tracking: "${tracking}"}
  stored_expected_votes: {1: 7}
steps:
  - start: all
  - trackstart: {node: 2, client: two, context: 2}
    expect: {callbacks: {two: [nodelist: {members: [1, 2, 3]}, quorum: {nodes: {1: member, 2: member, 3: member}}]}}
  - getinfo: {node: 3, client: three}
  - name: the other nodes have learned the value 7 and keep it
    stop: 1
---
# Daemon defect I2: the node with the file stays inquorate in a ring of quorate nodes.
scenario: feature-stored-expected-votes-and-setexpected
description: An administrator lowers expected votes that came from a tracking file. The node with the file keeps its value and stays inquorate; the others become quorate.
tags: [features, tracking, finding, setting, H10]
findings: [I2]
cluster:
  nodes: 3
  quorum: {expected_votes_tracking: 1}
  stored_expected_votes: {1: 7}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
    expect: {quorate: {all: false}, info: {1: {node_expected_votes: 7, quorum: 4}, 3: {node_expected_votes: 3, quorum: 4}}}
  - setexpected: {node: 2, client: two, votes: 3}
    expect: {reply: OK, quorate: {1: false, 2: true, 3: true}, callbacks_include: {two: [quorum: {quorate: true}]}}
  - getinfo: {node: 1, client: one}
    expect: {reply: {quorum: 4}}
  - getinfo: {node: 2, client: two}
    expect: {reply: {quorum: 2}}
