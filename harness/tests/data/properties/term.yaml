scenario: one-leader-of-each-term
cluster: {nodes: 3}
programs:
  raft: {node: all, boot: true, run: [./term]}
exclusive: {program: raft, from: leader of term, keyed: true}
steps:
  - start: all
  - wait: 30s
