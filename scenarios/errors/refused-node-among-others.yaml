scenario: refused-node-among-others
description: One node has an invalid configuration and fails to start. The others stay quorate as if it were down, and their trackers get no callback. With a corrected file, it joins.
tags: [errors, refused]
cluster:
  nodes:
    - nodeid: 1
    - nodeid: 2
    - {nodeid: 3, quorum: {two_node: 1, device: {model: net, votes: 1}}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - start: 3
    expect:
      refused: {3: "two_node and quorum device cannot be configured at the same time!"}
      quorate: {1: true, 2: true}
      members: {1: [1, 2], 2: [1, 2]}
      callbacks: {a: []}
  - getinfo: {node: 1, client: a, of: 3}
    expect: {reply: NOT_EXIST}
  - name: the file is corrected
    reload: {quorum: {}, nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3, quorum: {two_node: 0}}], on: [1]}
    expect: {callbacks: {a: []}}
  - start: 3
    expect:
      quorate: {all: true}
      callbacks_last:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
