# What the daemon logs about its configuration, and that it logs nothing if the configuration is valid.
scenario: log-tie-breaker-node-invalid
description: If auto_tie_breaker_node is not lowest, highest or a list of ids, the tie breaker is disabled, and this is logged.
tags: [errors, log, auto-tie-breaker, setting]
matrix:
  node: [nobody, 0, "x 1"]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "${node}"}}
steps:
  - start: all
    expect: {log: {1: [auto_tie_breaker_nodes is not valid], 2: It must be 'lowest'}, info: {1: {flags: [QUORATE]}}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
---
scenario: log-tie-breaker-is-fine
description: A valid tie breaker configuration logs nothing.
tags: [errors, log, auto-tie-breaker]
matrix:
  quorum:
    - {auto_tie_breaker: 1}
    - {auto_tie_breaker: 1, auto_tie_breaker_node: lowest}
    - {auto_tie_breaker: 1, auto_tie_breaker_node: highest, last_man_standing: 1}
    - {auto_tie_breaker: 1, auto_tie_breaker_node: "2 1"}
    - {two_node: 1}
    - {device: {model: net, votes: 1}}
cluster: {nodes: 2, quorum: "${quorum}"}
steps:
  - start: all
    expect: {log: {1: [], 2: []}, quorate: {all: true}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: "${quorum}"}
    expect: {log: {1: [], 2: []}}
---
scenario: log-tie-breaker-node-without-tie-breaker
description: auto_tie_breaker_node, valid or not, is meaningless while the tie breaker is off. This is logged at startup, but not on reload.
tags: [errors, log, auto-tie-breaker]
matrix:
  quorum: [{auto_tie_breaker_node: lowest}, {auto_tie_breaker: 0, auto_tie_breaker_node: nobody}]
cluster: {nodes: 2, quorum: "${quorum}"}
steps:
  - start: all
    expect: {log: {1: "auto_tie_breaker_node: is meaningless", 2: is meaningless if auto_tie_breaker is set to 0}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: "${quorum}"}
    expect: {log: {1: [], 2: []}}
---
scenario: log-two-node-and-tie-breaker
description: two_node combined with auto_tie_breaker is disabled, and this is logged both at startup and on reload.
tags: [errors, log, two_node, auto-tie-breaker, setting]
cluster: {nodes: 2, quorum: {two_node: 1, auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {log: {1: two_node has been disabled, 2: two_node and auto_tie_breaker are both specified}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: {two_node: 1, auto_tie_breaker: 1, expected_votes: 2}, on: 2}
    expect: {log: {1: two_node has been disabled, 2: two_node has been disabled}}
  - reload: {quorum: {auto_tie_breaker: 1}}
    expect: {log: {1: [], 2: []}}
---
scenario: log-tie-breaker-in-an-odd-cluster
description: In an odd-sized cluster without wait_for_all, the tie breaker is disabled, which only the log reports (hazard H8). The line is repeated on each reload.
tags: [errors, log, auto-tie-breaker, H8, setting]
cluster: {nodes: 3, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {log: {1: [the cluster has an odd number of nodes], 2: wait_for_all needs to be set, 3: auto_tie_breaker has been disabled}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2}, {nodeid: 3, quorum_votes: 2}]}
    expect: {log: {1: [], 2: [], 3: []}, info: {1: {flags: [QUORATE, AUTO_TIE_BREAKER]}}}
  - reload: {nodes: 3}
    expect: {log: {1: odd number of nodes, 2: odd number of nodes, 3: odd number of nodes}, info: {1: {flags: [QUORATE]}}}
---
scenario: log-last-man-with-more-votes
description: A node with two votes disables last_man_standing on all nodes. Each node logs this once (hazard H5).
tags: [errors, log, last-man-standing, H5, setting]
cluster: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}], quorum: {last_man_standing: 1}}
steps:
  - start: 1
    expect: {log: {1: Disabling LMS, 2: []}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - start: 2
    expect:
      log: {1: [], 2: Last Man Standing feature is supported only when all cluster nodes votes are set to 1}
      info: {1: {flags: [QUORATE]}, 2: {flags: [QUORATE]}}
  - setvotes: {node: 1, client: admin, of: 2, votes: 3}
    expect: {log: {1: [], 2: []}}
---
scenario: log-votes-without-last-man
description: Without last_man_standing, nodes with more than one vote cause no log message.
tags: [errors, log, last-man-standing]
cluster: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}], quorum: {last_man_standing: 0}}
steps:
  - start: all
    expect: {log: {1: [], 2: []}, quorate: {all: true}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
---
scenario: log-barrier-not-stored
description: With expected_votes_tracking, the daemon tries to store expected votes at startup and on every increase. It fails (quirk tracking-not-stored) and logs this each time.
tags: [errors, log, expected-votes-tracking, quirk, setting]
cluster: {nodes: 2, nodelist: false, quorum: {expected_votes: 1, expected_votes_tracking: 1}}
steps:
  - start: 1
    expect: {log: {1: [Unable to update ev_tracking_barrier on disk data, Unable to update ev_tracking_barrier on disk data]}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - start: 2
    expect: {log: {1: Unable to update ev_tracking_barrier}}
  - setexpected: {node: 1, client: admin, votes: 3}
    expect: {log: {1: Unable to update, 2: Unable to update}, info: {1: {highest_expected: 3}}}
---
scenario: log-barrier-not-stored-at-any-start
description: The daemon logs the storage error at startup even if the file already holds the right value.
tags: [errors, log, expected-votes-tracking, quirk]
cluster: {nodes: 2, quorum: {expected_votes_tracking: 1}, stored_expected_votes: {1: 2, 2: 2}}
steps:
  - start: all
    expect: {log: {1: Unable to update ev_tracking_barrier, 2: Unable to update ev_tracking_barrier}, quorate: {all: true}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {callbacks: {a: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}}
---
scenario: log-barrier-is-stored
description: If the file can be written, nothing is logged.
tags: [errors, log, expected-votes-tracking, setting]
cluster: {nodes: 2, nodelist: false, quorum: {expected_votes: 1, expected_votes_tracking: 1}, quirks: {tracking-not-stored: false}}
steps:
  - start: all
    expect: {log: {1: [], 2: []}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - setexpected: {node: 1, client: admin, votes: 3}
    expect: {log: {1: [], 2: []}, info: {1: {highest_expected: 3}}}
---
scenario: log-reload-kept
description: A reload that gives a cluster with auto_tie_breaker and last_man_standing an odd number of nodes is not applied. The log has the same advice as a failed startup.
tags: [errors, log, reload]
cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, last_man_standing: 1}}
steps:
  - start: all
    expect: {log: {1: [], 2: []}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {nodes: 3, on: [1, 2]}
    expect:
      log: {1: the cluster has an odd number of nodes and last_man_standing is also set, 2: corosync will fail to start}
      info: {1: {node_expected_votes: 2}}
  - reload: {nodes: 2, on: [1, 2]}
    expect: {log: {1: [], 2: []}}
---
scenario: log-reload-without-expected-votes
description: Without a nodelist, a reload that removes expected_votes is not applied.
tags: [errors, log, reload]
cluster: {nodes: 2, nodelist: false, quorum: {expected_votes: 2}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: {}}
    expect: {log: {1: will continue with current runtime data, 2: will continue with current runtime data}, info: {1: {node_expected_votes: 2, quorum: 2}}}
---
scenario: log-device-barred
description: A reload that sets two_node while the device is not registered disables the device. The log reports the conflict, and that two_node is on.
tags: [errors, log, reload, qdevice, two_node]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
    expect: {log: {1: [], 2: []}}
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: {two_node: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
    expect: {log: {1: &clash [two_node and quorum device cannot be configured at the same time, "not registered, allowing two_node"], 2: *clash}}
---
scenario: log-two-node-off-for-a-device
description: On a node where the device is registered, the reload disables two_node instead, and logs that.
tags: [errors, log, reload, qdevice, two_node]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - reload: {quorum: {two_node: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
    expect:
      log:
        1: [two_node and quorum device cannot be configured at the same time, "quorum device is registered, disabling two_node"]
        2: [two_node and quorum device cannot be configured at the same time, "quorum device is not registered, allowing two_node"]
---
scenario: log-device-and-a-feature-that-excludes-it
description: A reload adds a device to a cluster with an incompatible feature. The log gives the reason, then reports that device operations are disabled.
tags: [errors, log, reload, qdevice]
matrix:
  feature: [last_man_standing, auto_tie_breaker, allow_downscale]
cluster: {nodes: 2, quorum: {"${feature}": 1}}
steps:
  - start: 1
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: {"${feature}": 1, device: {model: net, votes: 1}}}
    expect: {log: {1: ["quorum.device is not compatible with ${feature}", disabling quorum device operations]}}
---
scenario: log-device-and-votes
description: A reload whose votes are invalid for a device logs the problem, then reports that device operations are disabled.
tags: [errors, log, reload, qdevice]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - reload: {quorum: {expected_votes: 3, device: {model: net}}}
    expect: {log: {1: [quorum.device.votes must be specified when quorum.expected_votes is set, disabling quorum device operations]}}
  - reload: {nodes: [{nodeid: 1}, {nodeid: 2, quorum_votes: 2}], quorum: {device: {model: net}}}
    expect: {log: {1: [quorum.device.votes must be specified when not all nodes votes 1, disabling quorum device operations]}}
  - reload: {nodes: 2, quorum: {expected_votes: 2, device: {model: net, votes: 1}}}
    expect: {log: {1: [quorum.device.votes is too high or expected_votes is too low, disabling quorum device operations]}}
  - qdevice_register: {node: 1, client: d, name: Q}
    expect: {reply: ACCESS}
