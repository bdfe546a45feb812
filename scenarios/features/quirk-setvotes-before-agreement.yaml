# Q6: the other nodes are paused so that no message can be delivered, which exposes what the
# caller's node does locally.
scenario: quirk-setvotes-before-agreement
description: The node on which setvotes or setexpected is called shows the new value before its message is delivered, so getinfo can briefly differ between nodes.
tags: [features, quirk, setexpected, setvotes, setvotes-before-agreement]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - pause: [2, 3]
  - setexpected: {node: 1, client: admin, votes: 4}
    settle: false
    expect: {reply: OK}
  - getinfo: {node: 1, client: admin, of: 0}
    settle: false
    expect: {reply: {error: OK, node_expected_votes: 4, highest_expected: 4, quorum: 2}}
  - setvotes: {node: 1, client: admin, votes: 2}
    settle: false
    expect: {reply: OK}
  - name: the votes changed locally; quorum is not recalculated, and no other node knows
    getinfo: {node: 1, client: admin, of: 0}
    settle: false
    expect: {reply: {error: OK, node_votes: 2, total_votes: 4, quorum: 2}, callbacks: {one: []}}
  - name: resume before the token times out
    resume: [2, 3]
    after: 100ms
    expect:
      info: {1: {node_votes: 2, highest_expected: 4, quorum: 3}, 2: [{of: 1, node_votes: 2}, {highest_expected: 4, quorum: 3}]}
      callbacks: {one: [expected_votes: {expected_votes: 4}]}
---
scenario: quirk-setvotes-before-agreement-off
description: Without the quirk the caller's node shows new votes when all nodes have agreed on them, and not before.
tags: [features, quirk, setexpected, setvotes, setvotes-before-agreement]
cluster:
  nodes: 3
  quirks: {setvotes-before-agreement: false}
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - pause: [2, 3]
  - setexpected: {node: 1, client: admin, votes: 4}
    settle: false
    expect: {reply: OK}
  - setvotes: {node: 1, client: admin, votes: 2}
    settle: false
    expect: {reply: OK}
  - getinfo: {node: 1, client: admin, of: 0}
    settle: false
    expect: {reply: {error: OK, node_votes: 1, node_expected_votes: 3, total_votes: 3, quorum: 2}, callbacks: {one: []}}
  - resume: [2, 3]
    after: 100ms
    expect:
      info: {1: {node_votes: 2, highest_expected: 4, quorum: 3}, 2: [{of: 1, node_votes: 2}, {highest_expected: 4, quorum: 3}]}
      callbacks: {one: [expected_votes: {expected_votes: 4}]}
