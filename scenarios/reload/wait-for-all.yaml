scenario: reload-grows-a-waiting-cluster
description: A one-node cluster with wait_for_all that grows to three by reload loses quorum, and votequorum and its trackers agree on that. It regains quorum when all three have joined (recording reload-grow-wfa-1-3).
tags: [reload, wait_for_all]
cluster: {nodes: 1, quorum: {wait_for_all: 1}}
steps:
  - start: [1]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {quorate: {1: true}}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}]}
    expect:
      callbacks: {a: [{quorum: {context: 1, quorate: false, nodes: [[1, member]]}}, {expected_votes: {expected_votes: 3}}]}
      info: {1: {node_expected_votes: 3, total_votes: 1, quorum: 2, flags: [WAIT_FOR_ALL]}}
  - name: two of three are a majority, but not all
    start: 2
    expect: {quorate: {1: false, 2: false}, callbacks_include: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}]}}
  - start: 3
    expect: {quorate: {all: true}, callbacks_include: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
---
scenario: reload-cancel-wait-rereads
description: Setting the cancel_wait_for_all key makes the node reread its map, not the file, so pending changes in the file are not applied (recording reload-cancel-wfa-key).
tags: [reload, wait_for_all]
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - name: all files change, but only node 3, which is down, is asked to reload
    reload: {quorum: {wait_for_all: 1, expected_votes: 2}, on: [3]}
    expect: {callbacks: {a: []}}
  - cancel_wait_for_all: 1
    expect:
      quorate: {1: true, 2: true}
      callbacks: {a: [{quorum: {context: 1, quorate: true, nodes: [[2, member], [1, member]]}}]}
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2}, 2: {node_expected_votes: 3, quorum: 2}}
