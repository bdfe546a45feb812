scenario: session
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: client, flags: [CHANGES]}
  - isolate: {node: 3, for: 2s}
    expect: {callbacks: {client: []}}
