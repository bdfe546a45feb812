scenario: device-name-round-the-cluster
description: The device name is cluster-wide. Registering sets it on all nodes, renaming changes it on all nodes, and it is cleared when the last node unregisters.
tags: [qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: watch, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
    expect: {reply: OK, info: {1: {qdevice_name: qd, flags: [QUORATE, QDEVICE_REGISTERED]}, 2: {qdevice_name: qd, flags: [QUORATE]}}}
  - qdevice_register: {node: 2, client: q2, name: qd}
    expect: {reply: OK, info: {2: {qdevice_name: qd, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_update: {node: 2, client: q2, name: qd, new_name: renamed}
    expect: {reply: OK, info: {1: {qdevice_name: renamed}, 2: {qdevice_name: renamed}}}
  - name: the old name is now rejected
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect: {reply: INVALID_PARAM}
  - qdevice_poll: {node: 1, client: q1, name: renamed, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}, 2: {total_votes: 2}}}
  - name: one registration remains, and so does the name
    qdevice_unregister: {node: 1, client: q1, name: renamed}
    expect: {reply: OK, info: {1: {qdevice_name: renamed, total_votes: 2, flags: [QUORATE]}, 2: {qdevice_name: renamed}}}
  - qdevice_unregister: {node: 2, client: q2, name: renamed}
    expect: {reply: OK, info: {1: {qdevice_name: ""}, 2: {qdevice_name: "", flags: [QUORATE]}}, callbacks: {watch: []}}
  - name: another name can now be registered
    qdevice_register: {node: 2, client: q2, name: new}
    expect: {reply: OK, info: {1: {qdevice_name: new}}}
  - name: the device is listed only on the node where it is registered
    crash: 1
    expect:
      callbacks: {watch: [{nodelist: {members: [2]}}, {quorum: {context: 2, quorate: false, nodes: [[1, dead], [2, member], [0, 0]]}}]}
---
scenario: device-names-apart
description: Two partitions register different device names and merge. Each node keeps its own name, and both devices count (recording qdevice-names-on-two-nodes-apart).
tags: [qdevice, partition]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {all: false}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: a, name: alpha}
    expect: {reply: OK}
  - qdevice_register: {node: 2, client: b, name: beta}
    expect: {reply: OK}
  - heal: all
    expect:
      quorate: {all: true}
      info: {1: {qdevice_name: alpha, node_expected_votes: 3, total_votes: 2}, 2: {qdevice_name: beta, node_expected_votes: 3, total_votes: 2}}
      callbacks_include:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [1, member], [0, 0]]}
  - qdevice_register: {node: 1, client: a, name: beta}
    expect: {reply: EXIST}
  - qdevice_poll: {node: 1, client: a, name: alpha, cast_vote: 1}
    expect: {reply: OK}
  - qdevice_poll: {node: 2, client: b, name: beta, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
---
scenario: device-name-learnt-by-joiner
description: A joining node learns the device name in its first sync, so it too rejects a registration with another name.
tags: [qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: [1, 2]
  - qdevice_register: {node: 1, client: q, name: qd}
  - trackstart: {node: 2, client: t, flags: [CHANGES_ONLY]}
  - start: 3
    expect:
      info: {3: {qdevice_name: qd, qdevice_votes: 1, node_expected_votes: 4}}
      callbacks_include: {t: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}
  - qdevice_register: {node: 3, client: q3, name: other}
    expect: {reply: EXIST}
  - qdevice_register: {node: 3, client: q3, name: qd}
    expect: {reply: OK}
