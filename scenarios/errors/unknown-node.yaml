scenario: unknown-node
description: Until a node has joined once, getinfo for it returns CS_ERR_NOT_EXIST and setvotes CS_ERR_NAME_NOT_FOUND. The records of dead nodes are kept.
tags: [errors, getinfo]
cluster: {nodes: 3}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - getinfo: {node: 1, client: a, of: 3}
    expect: {reply: NOT_EXIST}
  - setvotes: {node: 1, client: a, of: 3, votes: 2}
    expect: {reply: NAME_NOT_FOUND, callbacks: {a: []}}
  - getinfo: {node: 1, client: a, of: 4711}
    expect: {reply: NOT_EXIST}
  - setvotes: {node: 1, client: a, of: 4711, votes: 1}
    expect: {reply: NAME_NOT_FOUND}
  - start: 3
    expect:
      callbacks_last:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
  - getinfo: {node: 1, client: a, of: 3}
    expect: {reply: {error: OK, node_id: 3, node_state: member, node_votes: 1, node_expected_votes: 3}}
  - crash: 3
  - name: the node stays known after it dies
    getinfo: {node: 1, client: a, of: 3}
    expect: {reply: {error: OK, node_id: 3, node_state: dead, node_votes: 1, total_votes: 2, quorum: 2}}
  - setvotes: {node: 1, client: a, of: 3, votes: 2}
    expect: {reply: OK}
  - getinfo: {node: 1, client: a, of: 3}
    expect: {reply: {error: OK, node_state: dead, node_votes: 2, total_votes: 2}}
---
scenario: unknown-node-beside-trackers
description: After all nodes have joined, an unused node id is still unknown, even if it equals a tracker's context.
tags: [errors, getinfo, setvotes]
cluster: {nodes: 3, capacity: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 99}
    expect: {callbacks: {a: [{nodelist: {context: 99}}, {quorum: {context: 99}}]}}
  - getinfo: {node: 1, client: a, of: 99}
    expect: {reply: NOT_EXIST}
  - setvotes: {node: 1, client: a, of: 99, votes: 2}
    expect: {reply: NAME_NOT_FOUND, callbacks: {a: []}}
