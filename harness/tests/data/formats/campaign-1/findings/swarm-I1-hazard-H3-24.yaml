# hazard H3, which the manual admits, broken rule: At most one component is quorate once the cluster has settled.
# expected  at most one quorate component
# got       node 1, with members 1, and node 2, with members 2, are both quorate (hazard H3: two_node, one node on each side)
# rule      I1
# source    votequorum(5): ensuring that only when a majority of the votes are present, cluster operations are allowed to proceed
scenario: swarm-I1-hazard-H3-24
description: "Run 24 of votesim swarm --seed 0, shrunk from 2 nodes and 11 steps."
cluster:
  nodes: 2
  quorum: {two_node: 1}
steps:
  - start: all
    # 1 2: QUORATE, 2 of 2 expected votes, quorum 1 (two_node: one vote is enough)
  - partition: [[2], [1]]
    # 1: QUORATE, 1 of 2 expected votes, quorum 1 (two_node: one vote is enough)
    # 2: QUORATE, 1 of 2 expected votes, quorum 1 (two_node: one vote is enough)
    # ^ I1: node 1, with members 1, and node 2, with members 2, are both quorate (hazard H3: two_node, one node on each side)
