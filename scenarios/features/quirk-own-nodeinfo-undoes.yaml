# Q7. In this sync, messages arrive from nodes 1, 2 and 3, in that order. On node 3, node 1's message
# raises expected votes to 3; its own message, sent earlier, restores the old value of 2,
# and they are then raised again.
scenario: quirk-own-nodeinfo-undoes
description: A node that has raised expected votes is reset by its own older message and raises them again. One join can be reported twice, so programs must tolerate repeated callbacks.
tags: [features, quirk, expected-votes, own-nodeinfo-undoes, setting]
cluster:
  nodes: 3
  quorum: {expected_votes: 2}
choices: {} # the node's own message must arrive after the one that raises expected votes
steps:
  - start: [2, 3]
  - trackstart: {node: 3, client: three, flags: [CHANGES_ONLY]}
  - start: 1
    expect:
      info: {3: {highest_expected: 3, total_votes: 3, quorum: 2}}
      callbacks:
        three:
          - nodelist: {members: [1, 2, 3]}
          - expected_votes: {expected_votes: 3}
          - expected_votes: {expected_votes: 3}
          - quorum: {quorate: true}
---
scenario: quirk-own-nodeinfo-undoes-off
description: Without the quirk, a node's own older message does not reset it, so one join raises and reports expected votes once.
tags: [features, quirk, expected-votes, own-nodeinfo-undoes, setting]
cluster:
  nodes: 3
  quorum: {expected_votes: 2}
  quirks: {own-nodeinfo-undoes: false}
choices: {} # the order in which the quirk repeats the callback
steps:
  - start: [2, 3]
  - trackstart: {node: 3, client: three, flags: [CHANGES_ONLY]}
  - start: 1
    expect:
      info: {3: {highest_expected: 3, total_votes: 3, quorum: 2}}
      callbacks:
        three:
          - nodelist: {members: [1, 2, 3]}
          - expected_votes: {expected_votes: 3}
          - quorum: {quorate: true}
