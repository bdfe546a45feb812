scenario: device-stale-poll
description: A poll for the previous ring returns CS_ERR_MESSAGE_ERROR and has no effect, so the sync stays held up. A poll for the current ring counts.
tags: [qdevice, sync]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0, ring: stale}
    expect: {reply: MESSAGE_ERROR, callbacks: {q: []}}
  - wait: 1s
    expect: {callbacks: {q: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, callbacks: {q: [{quorum: {quorate: true}}]}}
  - name: a stale poll cannot withdraw the vote either
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0, ring: stale}
    expect: {reply: MESSAGE_ERROR, callbacks: {q: []}, info: {1: {total_votes: 2}}}
---
scenario: device-polls-before-a-ring
description: Ring id 0, 0, used by a device that has had no nodelist callback yet, is stale (recording qdevice-poll-before-nodelist).
tags: [qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1, ring: {nodeid: 0, seq: 0}}
    expect: {reply: MESSAGE_ERROR, info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
    expect: {callbacks: {q: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true, nodes: [[2, member], [1, member], [0, 0]]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
---
scenario: device-polls-for-another-ring
description: A ring id consists of a node id and a sequence number, and both must match the current ring. A poll for an older ring, a newer ring or another partition's ring is rejected.
tags: [qdevice, sync]
matrix:
  ring: # the current ring is 2, 5
    - {nodeid: 1, seq: 5}
    - {nodeid: 3, seq: 5}
    - {nodeid: 2, seq: 1}
    - {nodeid: 2, seq: 9}
cluster: {nodes: [{nodeid: 2}, {nodeid: 3}], quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: 2 # a join could take more than one ring
  - trackstart: {node: 2, client: q, flags: [CHANGES], context: 1}
    expect: {callbacks: {q: [{nodelist: {ring: {nodeid: 2, seq: 5}, members: [2]}}, quorum]}}
  - qdevice_register: {node: 2, client: q, name: qd}
  - qdevice_poll: {node: 2, client: q, name: qd, cast_vote: 1, ring: "${ring}"}
    expect: {reply: MESSAGE_ERROR, info: {2: {total_votes: 1, flags: [QDEVICE_REGISTERED]}}}
  - qdevice_poll: {node: 2, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {2: {total_votes: 2}}}
