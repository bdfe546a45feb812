# DEFECT, violated rule: At most one component is quorate once the cluster has settled.
# expected  at most one quorate component
# got       node 1, with members 1 2 3, and node 2, with members 2 3, are both quorate
# why       node 2 does not hear node 1, which hears it. Node 1 never learns of the ring that forms without it, and stays quorate: a known defect of corosync (defects.md) with transport udpu, not with knet
# rule      I1
# source    votequorum(5): ensuring that only when a majority of the votes are present, cluster operations are allowed to proceed
scenario: s
cluster:
  nodes: 3
steps:
  - start: all
    # 1 2 3: QUORATE, 3 of 3 expected votes, quorum 2
  - link: {from: 1, to: 2, up: false}
    # 1 (in the ring of 1 2 3): QUORATE, 3 of 3 expected votes, quorum 2
    # 2 3: QUORATE, 2 of 3 expected votes, quorum 2
    # ^ I1: node 1, with members 1 2 3, and node 2, with members 2 3, are both quorate
