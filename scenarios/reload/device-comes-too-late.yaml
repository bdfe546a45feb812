scenario: reload-brings-a-device-that-is-barred
description: A reload adds a quorum device to a cluster that uses an incompatible feature (check 6). The nodes stay quorate, and the device is disabled.
tags: [reload, qdevice, H7]
matrix:
  feature: [last_man_standing, auto_tie_breaker, allow_downscale]
cluster: {nodes: 4, quorum: {"${feature}": 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES]}
  - reload: {quorum: {"${feature}": 1, device: {model: net, votes: 1}}}
    expect: {quorate: {all: true}}
  - qdevice_register: {node: 1, client: d, name: disk}
    expect: {reply: ACCESS}
---
scenario: reload-expected-votes-beside-a-device-without-votes
description: A reload sets expected_votes while the device's votes are unset (check 7). The nodes stay quorate, and the device is disabled.
tags: [reload, qdevice, expected_votes]
cluster: {nodes: 3, quorum: {device: {model: net}}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES]}
  - reload: {quorum: {expected_votes: 4, device: {model: net}}}
    expect: {quorate: {all: true}}
  - qdevice_register: {node: 1, client: d, name: disk}
    expect: {reply: ACCESS}
---
scenario: reload-two-node-beside-a-tie-breaker
description: A reload adds two_node to auto_tie_breaker, and cancel_wait_for_all rereads the same configuration. two_node stays off both times, although it enables wait_for_all, so the half without the lowest node is inquorate.
tags: [reload, two_node, auto_tie_breaker, cancel-wait-for-all, setting]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES]}
  - reload: {quorum: {auto_tie_breaker: 1, two_node: 1}}
    expect: {callbacks: {t: []}, info: {2: {flags: [QUORATE, WAIT_FOR_ALL, AUTO_TIE_BREAKER]}}}
  - cancel_wait_for_all: 1
    expect: {callbacks: {t: []}, info: {1: {flags: [QUORATE, WAIT_FOR_ALL, AUTO_TIE_BREAKER]}}}
  - crash: 1
    expect: {quorate: {2: false}}
---
scenario: reload-without-any-votes-keeps-what-runs
description: Without a nodelist, reloading a file without expected_votes changes nothing (check 1). Nor does cancel_wait_for_all, which rereads the configuration.
tags: [reload, expected_votes, cancel-wait-for-all]
cluster: {nodes: 2, nodelist: false, quorum: {expected_votes: 2}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES]}
  - reload: {quorum: {}}
    expect: &kept {callbacks: {t: []}, quorate: {all: true}, info: {1: {node_expected_votes: 2, total_votes: 2, quorum: 2}}}
  - cancel_wait_for_all: 1
    expect: *kept
  - crash: 2
    expect: {quorate: {1: false}}
