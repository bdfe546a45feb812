scenario: reload-atb-lms-to-odd
description: A reload that gives a cluster with auto_tie_breaker and last_man_standing an odd number of nodes is not applied at all, and a node with the same file fails to start (recording reload-atb-lms-to-odd).
tags: [reload, auto_tie_breaker, last_man_standing, refused]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, last_man_standing: 1, last_man_standing_window: 2s}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3}]}
    expect:
      callbacks: {a: []}
      info: &as-before
        1: {node_expected_votes: 2, total_votes: 2, quorum: 2, flags: [QUORATE, LAST_MAN_STANDING, AUTO_TIE_BREAKER]}
        2: {node_expected_votes: 2, total_votes: 2, quorum: 2, flags: [QUORATE, LAST_MAN_STANDING, AUTO_TIE_BREAKER]}
  - start: 3
    expect:
      refused: {3: auto_tie_breaker & last_man_standing not available in odd sized cluster}
      callbacks: {a: []}
      info: *as-before
---
scenario: reload-uneven-votes-and-device
description: Reloaded node votes that rule out the default of N-1 device votes disable the device, but are still applied (check 8; recording reload-device-uneven-votes).
tags: [reload, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {info: {1: {total_votes: 3, quorum: 2}}}
  - reload: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}]}
    expect: {info: {1: {node_votes: 2, qdevice_votes: 1, total_votes: 4, node_expected_votes: 4, quorum: 3}, 2: {total_votes: 3, quorum: 3}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: ACCESS}
  - qdevice_master_wins: {node: 1, client: q, name: qd, allow: 1}
    expect: {reply: ACCESS}
  - name: update and unregister work although the device is disabled
    qdevice_update: {node: 1, client: q, name: qd, new_name: qe}
    expect: {reply: OK, info: {2: {qdevice_name: qe}}}
  - qdevice_unregister: {node: 1, client: q, name: qe}
    expect: {reply: OK, info: {1: {qdevice_name: "", total_votes: 3}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
---
scenario: reload-with-two-node-bars-the-device
description: A reload that sets both two_node and a device applies the device's votes and keeps the other settings, but disables the device (check 2; recording reload-device-barred-then-allowed).
tags: [reload, qdevice, two_node]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - reload: {quorum: {two_node: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
    expect: {info: {1: {node_expected_votes: 3, qdevice_votes: 1}}, callbacks_include: {q: [{expected_votes: {context: 1, expected_votes: 3}}]}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
  - reload: {quorum: {}}
    expect:
      info: {1: {node_expected_votes: 2, qdevice_votes: 0, quorum: 2, flags: [QUORATE]}}
      callbacks_include: {q: [{expected_votes: {context: 1, expected_votes: 2}}]}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
