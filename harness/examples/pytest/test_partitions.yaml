scenario: minority-loses-quorum
tags: [partition]
matrix: {nodes: [3, 5]}
cluster: {nodes: "${nodes}"}
steps:
  - start: all
  - trackstart: {node: 1, client: store, flags: CHANGES}
  - partition: [[1]]
    expect:
      callbacks_include: {store: [{quorum: {quorate: false}}]}
