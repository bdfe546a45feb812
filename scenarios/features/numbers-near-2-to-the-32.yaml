# How the daemon handles numbers that do not fit in a signed 32-bit integer, as observed on real daemons.
scenario: device-votes-that-are-not-given
description: The daemon uses 4294967295 to mean that the device's votes are unset, so it applies the default of one less than the number of nodes.
tags: [limits, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 4294967295}}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}, info: {1: {qdevice_votes: 2, node_expected_votes: 5}}}
---
scenario: expected-votes-less-device-votes-is-signed
description: 3000000000 expected votes minus the device's one vote is 2999999999, which is negative as a signed 32-bit integer. The daemon rejects it as too low.
tags: [limits, qdevice, expected_votes]
cluster: {nodes: 2, quorum: {expected_votes: 3000000000, device: {model: net, votes: 1}}}
steps:
  - start: all
    expect: {refused: {1: votes is too high or expected_votes is too low}}
---
scenario: highest-id-boots-alone-with-a-tie-breaker
description: Until a partition has been quorate, the tie breaker node is -1, which equals node 4294967295. With half of the votes, that node is quorate at its first start; its peer is not.
tags: [limits, auto-tie-breaker]
matrix: {node: [lowest, highest]}
cluster: {nodes: [1, 4294967295], quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "${node}"}}
steps:
  - start: 1
    expect: {quorate: {1: false}}
  - stop: 1
  - start: 4294967295
    expect: {quorate: {4294967295: true}}
  - trackstart: {node: 4294967295, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [4294967295]}, quorum: {quorate: true}]}}
---
scenario: tie-breaker-list-with-2-to-the-32
description: In a tie breaker list, 4294967296 matches no node and the rest of the list is still read; 99999999999999999999 means node 4294967295.
tags: [limits, auto-tie-breaker]
matrix:
  list: ["9 4294967296 2", "99999999999999999999 1"]
cluster: {nodes: [1, 2, 3, 4294967295], quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "${list}"}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES_ONLY]}
  - partition: [[2, 4294967295], [1, 3]]
    expect: {quorate: {2: true, 1: false}, callbacks_include: {a: [quorum: {quorate: true}]}}
