scenario: reload-staggered
description: Nodes reload one after another (hazard H4). The first to read the new expected_votes announces it to all; the later reloads change nothing and trigger no callback.
tags: [reload, H4]
cluster: {nodes: 4}
choices: {} # in other orders, some nodes keep the old value until a later reload
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 4, client: d, flags: [CHANGES], context: 4}
  - reload: {quorum: {expected_votes: 6}, on: [1]}
    expect:
      quorate: {all: true}
      info:
        1: {node_expected_votes: 6, quorum: 4}
        2: {node_expected_votes: 6, quorum: 4}
        3: {node_expected_votes: 6, quorum: 4}
        4: {node_expected_votes: 6, quorum: 4}
      callbacks_include: {a: [{expected_votes: {context: 1, expected_votes: 6}}], d: [{expected_votes: {context: 4, expected_votes: 6}}]}
  - reload: {quorum: {expected_votes: 6}, on: [2]}
    expect: &silent {callbacks: {a: [], d: []}, info: {4: {node_expected_votes: 6, quorum: 4}}}
  - reload: {quorum: {expected_votes: 6}, on: [3]}
    expect: *silent
  - reload: {quorum: {expected_votes: 6}, on: [4]}
    expect: *silent
  - crash: 4
    expect: {quorate: {1: false, 2: false, 3: false}, callbacks: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: false}}]}}
