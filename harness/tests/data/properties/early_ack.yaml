scenario: no-acknowledged-write-is-lost
cluster: {nodes: 3}
programs:
  primary: {node: 1, boot: true, run: [./early_ack, primary]}
  backup: {node: 2, boot: true, run: [./early_ack, backup]}
  client: {node: 3, boot: true, run: [./early_ack, client]}
never: {output: {client: [LOST]}}
sometimes: {output: {client: [failed over]}}
steps:
  - start: all
  - wait: 20s
