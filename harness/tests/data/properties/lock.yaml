scenario: the-lock-keeps-moving
cluster: {nodes: 3}
programs:
  lock: {node: all, boot: true, run: [./lock]}
progress: {output: {lock: [acquired]}, every: 10s}
steps:
  - start: all
  - wait: 30s
