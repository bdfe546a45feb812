scenario: master-wins-minority
description: With master_wins, every node of the partition whose device casts its vote is quorate, however small the partition is. A majority without the device's vote depends on its own votes (recording qdevice-master-wins-minority).
tags: [qdevice, master_wins]
cluster: {nodes: 5, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_master_wins: {node: 1, client: q1, name: qd, allow: 1}
    expect: {reply: OK, info: {1: {flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_MASTER_WINS]}}}
  - qdevice_master_wins: {node: 2, client: q2, name: qd, allow: 1}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
    expect: {callbacks: {t: []}}
  - crash: [3, 4, 5]
    expect: {callbacks: {t: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
    expect: {callbacks: {t: []}}
  - name: node 1's device is the master, so node 2 is quorate as well
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect:
      quorate: {1: true, 2: true}
      info: {1: {total_votes: 3, quorum: 4}, 2: {total_votes: 2, quorum: 4}}
      callbacks: {t: [{quorum: {context: 2, quorate: true}}]}
  - name: a device that casts no vote is not a master
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 0}
    expect: {quorate: {1: false, 2: false}, callbacks: {t: [{quorum: {quorate: false}}]}}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect: {quorate: {1: true, 2: true}, callbacks: {t: [{quorum: {quorate: true}}]}}
  - name: a node without master_wins ignores masters
    qdevice_master_wins: {node: 2, client: q2, name: qd, allow: 0}
    expect: {reply: OK, quorate: {1: true, 2: false}, callbacks: {t: [{quorum: {quorate: false}}]}}
---
scenario: master-wins-ends-with-the-master
description: A node that is quorate only through another node's master loses quorum when that node crashes.
tags: [qdevice, master_wins]
cluster: {nodes: 5, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: [1, 2]
  - trackstart: {node: 2, client: t, flags: [CHANGES_ONLY]}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_master_wins: {node: 1, client: q1, name: qd, allow: 1}
  - qdevice_master_wins: {node: 2, client: q2, name: qd, allow: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect: {quorate: {1: true, 2: true}}
  - crash: 1
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
    expect: {quorate: {2: false}, callbacks_last: {t: [{quorum: {quorate: false}}]}}
---
scenario: master-wins-partition
description: After a partition, the lone node with the voting master stays quorate. The other two, although more numerous, are inquorate as long as the device's votes are expected too.
tags: [qdevice, master_wins, partition]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 2, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_master_wins: {node: 1, client: q1, name: qd, allow: 1}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - name: the other side has no device to hold up its sync
    partition: [[1], [2, 3]]
    expect: {callbacks: {t: [{nodelist: {members: [2, 3]}}, {quorum: {quorate: false}}]}}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect:
      quorate: {1: true, 2: false, 3: false}
      split_brain: false
  - heal: all
    expect: {callbacks_last: {t: [{nodelist: {members: [1, 2, 3]}}]}, callbacks_exclude: {t: [{quorum: {quorate: true}}]}}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect: {quorate: {all: true}, callbacks: {t: [{quorum: {quorate: true}}]}}
