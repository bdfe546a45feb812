scenario: a-confirmed-write-is-kept
cluster: {nodes: 3}
programs:
  replica: {node: [1, 2], boot: true, run: [./replicas]}
  client: {node: 3, boot: true, run: [./replicas, client]}
never: {output: {client: [LOST]}}
steps:
  - start: all
  - wait: 20s
