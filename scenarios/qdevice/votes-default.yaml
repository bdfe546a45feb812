scenario: device-votes-default
description: By default, the device has one vote fewer than the number of nodes (votequorum(5)), so a single node with its vote stays quorate without all the others.
tags: [qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
    expect:
      quorate: {all: true}
      info: {1: {qdevice_votes: 2, node_expected_votes: 5, total_votes: 3, quorum: 3, flags: [QUORATE]}}
  - trackstart: {node: 1, client: q1, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_register: {node: 3, client: q3, name: qd}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 1}
    expect:
      info: {1: {total_votes: 5, quorum: 3}, 2: {total_votes: 5, quorum: 3}, 3: {total_votes: 5, quorum: 3}}
  - name: each side waits for its device
    partition: [[1], [2, 3]]
    expect: {callbacks: {q1: [{nodelist: {context: 1, members: [1]}}]}}
  - name: the device votes for the lone node
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
  - qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 0}
  - expect:
      quorate: {1: true, 2: false, 3: false}
      info: {1: {total_votes: 3, quorum: 3}, 2: {total_votes: 2, quorum: 3}, 3: {total_votes: 2, quorum: 3}}
      split_brain: false
  - heal: all
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 1}
    expect:
      quorate: {all: true}
      info: {2: {total_votes: 5, quorum: 3}}
---
scenario: qdevice-votes-default-with-tracking
description: With expected_votes_tracking and no stored value, expected votes come from the nodelist and include the device's default votes.
tags: [qdevice, expected-votes-tracking]
cluster:
  nodes: 5
  quorum: {expected_votes_tracking: 1, device: {model: net}}
steps:
  - name: five node votes and four device votes are expected before any other node is known
    start: 1
    expect: {quorate: {1: false}, info: {1: {highest_expected: 9, total_votes: 1, quorum: 5, qdevice_votes: 4}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
  - start: [2, 3, 4]
    expect: {quorate: {1: false}, info: {1: {highest_expected: 9, total_votes: 4, quorum: 5}}}
  - name: five votes are a majority of nine
    start: 5
    expect:
      quorate: {all: true}
      info: {1: {highest_expected: 9, total_votes: 5, quorum: 5}}
      callbacks_include: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]}
---
scenario: device-votes-follow-the-sum
description: The default device votes require one vote per node, but the daemon checks only the sum, so votes of 2, 1 and 0 are accepted too.
tags: [qdevice]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 2}
    - {nodeid: 2, quorum_votes: 1}
    - {nodeid: 3, quorum_votes: 0}
  quorum: {device: {model: net}}
steps:
  - start: all
  - trackstart: {node: 3, client: a, flags: [CURRENT], context: 1}
    expect: {info: {3: {qdevice_votes: 2, highest_expected: 5, total_votes: 3, quorum: 3}}, quorate: {all: true}}
---
scenario: device-votes-differ-and-nobody-is-quorate
description: While no node is quorate, the highest device vote count reported by any node applies.
tags: [qdevice, H4]
cluster:
  nodes:
    - {nodeid: 1, quorum: {device: {model: net, votes: 3}}}
    - {nodeid: 2, quorum: {device: {model: net, votes: 1}}}
    - {nodeid: 3, quorum: {device: {model: net, votes: 2}}}
    - {nodeid: 4, quorum: {device: {model: net, votes: 3}}}
    - {nodeid: 5, quorum: {device: {model: net, votes: 3}}}
steps:
  - start: [1, 2, 3]
  - trackstart: {node: 2, client: a, flags: [CURRENT]}
    expect:
      quorate: {1: false, 2: false, 3: false}
      info: {1: {qdevice_votes: 3}, 2: {qdevice_votes: 3}, 3: {qdevice_votes: 3}}
      callbacks_include: {a: [quorum: {quorate: false}]}
