# Recording explored-two-reloads-abort: `are_we_quorate: Assertion "!cluster_is_quorate" failed`, on both nodes, each of 3 times.
scenario: defect-two-reloads-abort
description: Confirmed on real daemons (3.1.7). Two of three nodes are in wait_for_all. One reload removes two_node and makes them quorate; the next restores it, and every daemon aborts.
tags: [defect, no-abort, reload, two_node, auto_tie_breaker, last_man_standing, setting]
findings: [no-abort]
cluster: {nodes: 3, quorum: {two_node: 1, auto_tie_breaker: 1, last_man_standing: 1}}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {auto_tie_breaker: 1, last_man_standing: 1}}
    expect:
      quorate: {1: true, 2: true}
      callbacks: {a: [{quorum: {context: 1, quorate: true, nodes: {1: member, 2: member}}}]}
  - reload: {quorum: {two_node: 1, auto_tie_breaker: 1, last_man_standing: 1}}
    expect: {callbacks: {a: []}}
