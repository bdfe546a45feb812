scenario: device-with-votes-zero
description: A device with zero votes registers, polls and holds up syncs like any other, but never affects quorum (recording qdevice-downgrade-votes-zero).
tags: [qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 0, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
    expect: {info: {1: {node_expected_votes: 2, quorum: 2, qdevice_votes: 0}}}
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 2, node_expected_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {quorate: false, nodes: [[2, dead], [1, member], [0, 0]]}}]}, info: {1: {total_votes: 1, quorum: 2}}}
---
scenario: device-votes-by-setvotes
description: setvotes for node id 0 sets the device's votes on every node. It raises expected votes everywhere, and is rejected if it would lose quorum (recording qdevice-setvotes-zero).
tags: [qdevice, setvotes]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES_ONLY], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - setvotes: {node: 1, client: op, of: 0, votes: 2}
    expect:
      reply: OK
      callbacks: {t: [{expected_votes: {context: 2, expected_votes: 4}}]}
      info: {1: {qdevice_votes: 2, total_votes: 4, quorum: 3}, 2: {qdevice_votes: 2, total_votes: 4, quorum: 3}}
  - setvotes: {node: 1, client: op, of: 0, votes: 0}
    expect: {reply: INVALID_PARAM, callbacks: {t: []}, info: {1: {qdevice_votes: 2}, 2: {qdevice_votes: 2}}}
---
scenario: device-with-votes-zero-beside-few-expected
description: A device with zero votes uses none of expected_votes, so even expected_votes 1 is valid. A device with one vote of two expected leaves too few for the nodes, and is rejected.
tags: [qdevice, refused]
cluster:
  nodes:
    - {nodeid: 1, quorum: {expected_votes: 1, device: {model: net, votes: 0}}}
    - {nodeid: 2, quorum: {expected_votes: 2, device: {model: net, votes: 1}}}
steps:
  - start: 1
    expect: {info: {1: {qdevice_votes: 0, quorum: 1, flags: [QUORATE]}}}
  - start: 2
    expect: {refused: {2: quorum.device.votes is too high}}
