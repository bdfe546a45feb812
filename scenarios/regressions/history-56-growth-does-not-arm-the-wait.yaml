scenario: history-56-growth-does-not-arm-the-wait
description: wait_for_all is armed only at startup. A quorate cluster that grows by reload and keeps its majority stays quorate, according to both votequorum and the quorum service (in 2020 they disagreed).
tags: [regression, reload, wait_for_all]
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2, 3]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {quorate: {all: true}}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}]}
    expect: {quorate: {1: true, 2: true, 3: true}, info: {1: {node_expected_votes: 4, total_votes: 3, quorum: 3, flags: [QUORATE, WAIT_FOR_ALL]}}}
  - start: 4
    expect: {quorate: {all: true}, callbacks_include: {a: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {quorate: true}}]}}
  - crash: 4
    expect: {quorate: {1: true, 2: true, 3: true}}
