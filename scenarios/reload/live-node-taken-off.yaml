# Defect with udpu: a running node that a reload removes from the nodelist drops out of totem and is
# never notified. It keeps reporting that it is quorate, with the full membership.
scenario: reload-takes-a-live-node-off
description: A reload removes a running node from the nodelist. The others drop it and stay quorate. It gets no callback, and no later reload reaches it until it restarts.
tags: [reload, hazard, H9]
matrix: {wait_for_all: [0, 1]}
cluster:
  nodes: 3
  quorum: {wait_for_all: "${wait_for_all}"}
totem: {transport: udpu}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - reload: {nodes: [1, 2]}
    expect:
      quorate: {all: true}
      members: {1: [1, 2], 2: [1, 2], 3: [1, 2, 3]}
      info: {1: {total_votes: 2, quorum: 2}, 3: {node_expected_votes: 3, total_votes: 3}}
      callbacks: {three: []}
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: dead}}]}
  - getinfo: {node: 3, client: three}
    expect: {reply: {node_expected_votes: 3, total_votes: 3}}
  - reload: {nodes: 3}
    expect:
      quorate: {all: true}
      members: {1: [1, 2], 3: [1, 2, 3]}
      callbacks: {three: []}
  - crash: 3
  - start: 3
    expect: {quorate: {all: true}, members: [1, 2, 3]}
