scenario: reload-taken-off-reads-the-rest
description: |
  A running node that a reload removes from the nodelist still applies the rest of its new file: going from three nodes to two, it enables two_node.
  It stays quorate forever, as in live-node-taken-off.yaml.
tags: [reload, two-node, hazard, H9]
cluster: {nodes: 3}
totem: {transport: udpu} # with knet, the removed node behaves differently
steps:
  - start: all
  - trackstart: {node: 3, client: a}
  - reload: {nodes: [1, 2], quorum: {two_node: 1}}
    expect: {callbacks: {a: []}}
  - getinfo: {node: 3, client: a}
    expect: {reply: {total_votes: 3, flags: [TWONODE, QUORATE]}}
---
scenario: reload-taken-off-hears-nobody
description: With expected_votes in the file, the removed node has one vote and uses the configured value. It receives none of the messages that the others send when they reload.
tags: [reload, two-node, hazard, H9]
matrix:
  "on": [[1, 2, 3], [3, 1, 2]]
cluster: {nodes: 3, quorum: {expected_votes: 3}}
totem: {transport: udpu} # with knet, the removed node behaves differently
steps:
  - start: all
  - trackstart: {node: 3, client: a}
  - reload: {nodes: [1, 2], quorum: {expected_votes: 2, two_node: 1}, on: "${on}"}
    expect: {callbacks: {a: []}}
  - getinfo: {node: 3, client: a}
    expect: {reply: {node_expected_votes: 2, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}
---
scenario: reload-taken-off-hears-itself
description: The removed node gets the token directly from the node that requested the reload, so it receives its own message. It then expects the votes that it still counts.
tags: [reload, two-node, hazard, H9]
cluster: {nodes: 3, quorum: {expected_votes: 3}}
totem: {transport: udpu} # with knet, the removed node behaves differently
steps:
  - start: all
  - trackstart: {node: 3, client: a, flags: [CHANGES_ONLY]}
  - reload: {nodes: [1, 2], quorum: {expected_votes: 2, two_node: 1}, on: [2, 1, 3]}
    expect:
      callbacks: {a: [{expected_votes: {expected_votes: 3}}, {expected_votes: {expected_votes: 2}}, {expected_votes: {expected_votes: 3}}]}
  - getinfo: {node: 3, client: a}
    expect: {reply: {node_expected_votes: 3, flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}
