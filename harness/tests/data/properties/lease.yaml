scenario: one-holder-of-the-lease
cluster: {nodes: 3}
programs:
  server: {node: 3, boot: true, run: [./lease, server]}
  app: {node: [1, 2], boot: true, run: [./lease]}
exclusive: {program: app, from: became leader, until: stepped down}
sometimes: {output: {app: [stepped down]}}
steps:
  - start: all
  - wait: 30s
