# DEFECT, violated rule: Members of one ring agree on quorate, on who is a member, and on the votes of each.
# expected  nodes 1 and 3, members of one ring, agree on quorate
# got       node 1 is quorate, node 3 is not quorate
# why       auto_tie_breaker: node 1 sees its tie-breaker node, but node 3 uses a different one: a known defect of corosync (defects.md)
# rule      I2
# source    votequorum_overview(3): external interface to the vote-based quorum service of the cluster
scenario: found-1-I2
description: "Found by votesim explore, 2 events from a settled cluster."
choices: {token: {all: 1}}
cluster:
  nodes: 4
  quorum: {auto_tie_breaker: 1}
steps:
  - start: {nodes: all, together: true}
    # 1 2 3 4: QUORATE, 4 of 4 expected votes, quorum 3
  - partition: [[1], [2, 3, 4]]
    # 1: not quorate, 1 of 4 expected votes, quorum 3
    # 2 3 4: QUORATE, 3 of 4 expected votes, quorum 3
  - partition: [[1, 3], [2, 4]]
    # 1 (in the ring of 1 3): QUORATE, 2 of 4 expected votes, quorum 3: auto_tie_breaker: node 1, the lowest when the votes last sufficed, is in this partition
    # 2 4: QUORATE, 2 of 4 expected votes, quorum 3: auto_tie_breaker: node 2, the lowest when the votes last sufficed, is in this partition
    # 3 (in the ring of 1 3): not quorate, 2 of 4 expected votes, quorum 3: auto_tie_breaker: node 2, the lowest when the votes last sufficed, is not in this partition
    # ^ I2: node 1 is quorate, node 3 is not quorate
