# Q2: 600 votes need 301; kept in a byte that is 45. Recording votes-200-each.
scenario: quirk-quorum-8-bit
description: Quorum is stored in eight bits, so with many votes per node it wraps around, and one of three nodes is quorate alone. This is a reason to keep vote counts small.
tags: [features, quirk, votes, quorum-8-bit]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 200}
    - {nodeid: 2, quorum_votes: 200}
    - {nodeid: 3, quorum_votes: 200}
steps:
  - start: 1
    expect: {quorate: {1: true}, info: {1: {highest_expected: 600, total_votes: 200, quorum: 45}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: [2, 3]
    expect: {info: {1: {total_votes: 600, quorum: 45}}}
  - crash: [2, 3]
    expect: {quorate: {1: true}, callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: true}]}}
---
scenario: quirk-quorum-8-bit-off
description: Without the quirk 600 votes need 301, however many bits that takes, and one node of three is not quorate.
tags: [features, quirk, votes, quorum-8-bit]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 200}
    - {nodeid: 2, quorum_votes: 200}
    - {nodeid: 3, quorum_votes: 200}
  quirks: {quorum-8-bit: false}
steps:
  - start: 1
    expect: {quorate: {1: false}, info: {1: {highest_expected: 600, total_votes: 200, quorum: 301}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: [2, 3]
    expect: {quorate: {all: true}, info: {1: {total_votes: 600, quorum: 301}}}
  - crash: [2, 3]
    expect: {quorate: {1: false}, callbacks: {one: [nodelist: {members: [1]}, quorum: {quorate: false}]}}
