scenario: history-13-inquorate-peer-ends-no-wait
description: Only a quorate peer ends a node's wait_for_all; an inquorate peer that is no longer waiting does not (in 2012 any peer without the flag ended the wait).
tags: [regression, wait_for_all, partition]
cluster: {nodes: 5, quorum: {wait_for_all: 1}}
steps:
  - start: all
  - crash: [4, 5]
  - partition: [[1, 2], [3]]
    expect: {quorate: {1: false, 2: false, 3: false}}
  - crash: 3
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - name: three votes of five are a majority, and all three wait
    start: 4
    expect: {quorate: {1: false, 2: false}}
  - heal: all
    expect: {quorate: {1: false, 2: false, 4: false}}
  - start: 3
    expect: {quorate: {1: false, 4: false}}
  - start: 5
    expect: {quorate: {all: true}}
---
scenario: history-13-peer-that-never-waits
description: An inquorate peer that is configured without wait_for_all does not end the wait of other nodes either (its own quorate state is hazard H4).
tags: [regression, wait_for_all, H4]
cluster:
  nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3, quorum: {wait_for_all: 0}}, {nodeid: 4}, {nodeid: 5}]
  quorum: {wait_for_all: 1}
choices: {} # node 3 must send its state before it becomes quorate
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - name: three of five; node 3 was still inquorate when it sent its state
    start: 3
    expect:
      quorate: {1: false, 2: false, 3: true}
      info: {1: {total_votes: 3, quorum: 3, flags: [WAIT_FOR_ALL]}, 3: {total_votes: 3, quorum: 3, flags: [QUORATE]}}
      callbacks: {a: [{nodelist: {context: 1, members: [1, 2, 3]}}, {quorum: {context: 1, quorate: false}}]}
  - name: in the next sync node 3 is quorate, which ends the wait
    start: 4
    expect: {quorate: {all: true}, callbacks: {a: [{nodelist: {members: [1, 2, 3, 4]}}, {quorum: {context: 1, quorate: true}}]}}
