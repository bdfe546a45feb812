# DEFECT, broken rule: Members of one ring agree on quorate, on who is a member, and on the votes of each.
# expected  nodes 1 and 2, members of one ring, agree on quorate
# got       node 1 is not quorate, node 2 is quorate
# rule      I2
# source    votequorum_overview(3): external interface to the vote-based quorum service of the cluster
scenario: swarm-I2-39
description: "Run 39 of votesim swarm --seed 0, shrunk from 2 nodes and 13 steps."
cluster:
  nodes: 2
steps:
  - start: 1
    # 1: not quorate, 1 of 2 expected votes, quorum 2
    # 2: down
  - setexpected: {node: 1, client: d, votes: 4}
    # 1: not quorate, 1 of 4 expected votes, quorum 3
    # 2: down
  - start: 2
    # 1 (in the ring of 1 2): not quorate, 2 of 4 expected votes, quorum 3
    # 2 (in the ring of 1 2): QUORATE, 2 of 2 expected votes, quorum 2
    # ^ I2: node 1 is not quorate, node 2 is quorate
