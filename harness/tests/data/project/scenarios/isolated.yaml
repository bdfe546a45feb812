scenario: an-isolated-node-becomes-inactive
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: ../../build/warden 3s, log: /var/log/warden.log}
steps:
  - start: all
    expect: {within: 20s, output: {app: [{regex: "^state: active$"}]}}
  - isolate: 1
    expect: {output: {app@1: [inactive]}}
