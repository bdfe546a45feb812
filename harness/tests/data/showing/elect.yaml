scenario: elect
matrix:
  bug: [none, counts-dead, two-leaders, misses-change, crashes, spins]
cluster: {nodes: 3}
programs:
  elect: {node: all, boot: true, run: [./elect, "${bug}"], client_rules: 10s}
exclusive: {program: elect, from: leads, until: follows}
needs_quorum: {program: elect, from: leads, until: follows, within: 5s}
steps:
  - start: all
  - isolate: 1
    expect: {output: {elect@2: [leads]}}
  - wait: 20s
