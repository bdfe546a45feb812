scenario: an-isolated-node-becomes-inactive
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: ../../build/warden 3s}
steps:
  - start: all
  - wait: 5s
  - isolate: 1
    expect: {quorate: {1: false}}
