scenario: hazard-h03-two-node
description: With two_node and one node on each side of a partition, both stay quorate and race to fence each other, as votequorum(5) describes.
tags: [hazard, H3, two_node]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: b, flags: [CHANGES_ONLY]}
  - partition: [[1], [2]]
    expect:
      quorate: {1: true, 2: true}
      split_brain: true
      callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: true}}], b: [{nodelist: {members: [2]}}, {quorum: {quorate: true}}]}
  - heal: all
    expect: {quorate: {1: true, 2: true}, split_brain: false}
---
scenario: hazard-h03-boots-apart
description: With wait_for_all 0, a node that boots isolated from the other is quorate at once, so the fence race starts at boot.
tags: [hazard, H3, two_node]
cluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
  - partition: [[1], [2]]
  - crash: 2
    expect: {quorate: {1: true}, split_brain: false}
  - start: 2
    expect: {quorate: {1: true, 2: true}, split_brain: true}
