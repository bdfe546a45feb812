# Q12. Recording ids-above-2-31-atb.
scenario: quirk-signed-ids
description: Node ids of 2^31 and above are treated as negative when sorting records and finding the lowest id, so the tie breaker picks the half that should lose according to the manual.
tags: [features, quirk, node-ids, auto-tie-breaker, signed-ids]
cluster:
  nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 2147483649}, {nodeid: 2147483650}]
  quorum: {auto_tie_breaker: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES]}
    expect:
      callbacks: # rings and member lists use unsigned ids
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 2147483649, 2147483650]}
          - quorum: {nodes: [[2147483649, member], [2147483650, member], [2, member], [1, member]]}
  - partition: [[1, 2], [2147483649, 2147483650]]
    expect:
      quorate: {1: false, 2: false, 2147483649: true, 2147483650: true}
      split_brain: false
      callbacks:
        one:
          - nodelist: {members: [1, 2]}
          - quorum: {quorate: false, nodes: [[2147483649, dead], [2147483650, dead], [2, member], [1, member]]}
---
scenario: quirk-signed-ids-off
description: Without the quirk 1 is the lowest of all ids, in the list and for the tie breaker.
tags: [features, quirk, node-ids, auto-tie-breaker, signed-ids]
cluster:
  nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 2147483649}, {nodeid: 2147483650}]
  quorum: {auto_tie_breaker: 1}
  quirks: {signed-ids: false}
steps:
  - start: all
  - trackstart: {node: 1, client: one, flags: [CHANGES]}
    expect:
      callbacks:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 2147483649, 2147483650]}
          - quorum: {nodes: [[2, member], [2147483649, member], [2147483650, member], [1, member]]}
  - partition: [[1, 2], [2147483649, 2147483650]]
    expect:
      quorate: {1: true, 2: true, 2147483649: false, 2147483650: false}
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
