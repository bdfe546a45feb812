scenario: one-leader
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: [./stale_quorum]}
exclusive: {program: app, from: became leader, until: stepped down}
sometimes: {output: {app@2: [became leader]}, quorate: {1: false}}
steps:
  - start: all
  - wait: 30s
