scenario: history-28-29-master-wins-by-both
description: A peer makes this node quorate only if its device both casts a vote and has master_wins, which only the API call can set (in 2012 any voting peer did, and the configuration could set it).
tags: [regression, qdevice, master_wins]
cluster: {nodes: 5, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
    expect: {info: {2: {flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_master_wins: {node: 2, client: q2, name: qd, allow: 1}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
  - crash: [3, 4, 5]
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
  - name: node 1 casts its vote, but without master_wins
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect: {quorate: {1: false, 2: false}, callbacks: {b: [{quorum: {context: 2, quorate: false}}]}}
  - name: now with master_wins
    qdevice_master_wins: {node: 1, client: q1, name: qd, allow: 1}
    expect: {quorate: {1: true, 2: true}, callbacks: {b: [{quorum: {context: 2, quorate: true}}]}}
---
scenario: history-29-master-wins-not-by-file
description: A node whose device never set master_wins is not made quorate by another node's master, whatever its configuration says (in 2012 the configuration was trusted).
tags: [regression, qdevice, master_wins]
cluster: {nodes: 5, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_master_wins: {node: 1, client: q1, name: qd, allow: 1}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - crash: [3, 4, 5]
    expect: {callbacks: {b: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect:
      quorate: {1: true, 2: false}
      info: {2: {total_votes: 2, quorum: 4, flags: []}}
      callbacks: {b: [{quorum: {context: 2, quorate: false}}]}
