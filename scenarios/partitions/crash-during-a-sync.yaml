# Node 5 crashes within milliseconds of node 4 joining: before, during or after
# the sync that the join causes. The intermediate rings differ; the final state does not.
scenario: partition-crash-during-a-sync
description: A node that crashes at any point of a sync makes the others restart it. Trackers that saw the abandoned ring still get one quorum callback for the final one.
tags: [partitions, crash, sync, timing]
matrix:
  after: [0ms, 1ms, 2ms, 5ms, 10ms, 50ms, 100ms, 250ms, 500ms]
cluster:
  nodes: 5
steps:
  - start: [1, 2, 3, 5]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - start: 4
  - crash: 5
    after: "${after}"
    expect:
      quorate: {1: true, 2: true, 3: true, 4: true}
      members: {1: [1, 2, 3, 4], 4: [1, 2, 3, 4]}
      info: {1: {total_votes: 4, quorum: 3}, 4: {total_votes: 4, quorum: 3}}
      callbacks_include:
        one:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3, 4]}
          - quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: member, 5: dead}}
        three:
          - nodelist: {ring: {nodeid: 1}, members: [1, 2, 3, 4]}
          - quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: member, 5: dead}}
---
# The same with a sync that a device holds up for as long as needed.
scenario: partition-crash-during-a-held-sync
description: A sync that is superseded by the next one delivers a nodelist callback without a quorum callback, so a program must not expect one quorum callback per nodelist.
tags: [partitions, crash, sync, qdevice]
cluster:
  nodes: 3
  quorum:
    device: {model: net, votes: 2, timeout: 60000, sync_timeout: 30000}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 1, client: device, name: qd}
  - qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
  - name: the first new ring; the device holds up its sync
    crash: 3
    expect:
      callbacks: {one: [nodelist: {members: [1, 2]}]}
  - name: the second new ring, also held up
    crash: 2
    expect:
      callbacks: {one: [nodelist: {members: [1]}]}
  # 1 node vote and 2 device votes make 3 of 5.
  - qdevice_poll: {node: 1, client: device, name: qd, cast_vote: 1}
    expect:
      reply: OK
      quorate: {1: true}
      callbacks: {one: [quorum: {quorate: true, nodes: [[2, dead], [3, dead], [1, member], [0, 0]]}]}
