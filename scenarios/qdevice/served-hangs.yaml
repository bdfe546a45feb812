scenario: served-device-hangs
description: A hung corosync-qdevice stops voting, and qnetd times it out. Its node loses the vote, and regains it when corosync-qdevice resumes.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - qdevice_pause: 1
    expect: {quorate: {all: true}, info: {1: {total_votes: 2}, 2: {total_votes: 3}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
  - heal: all
  - qdevice_resume: 1
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
---
scenario: served-heuristics-take-time
description: When a ring forms, corosync-qdevice first waits for its heuristics, and holds up the sync until they finish.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, heuristics: {mode: sync, exec_ping: ping}}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - heuristics: {1: {says: pass, takes: 5s}}
  - trackstart: {node: 1, client: t, callbacks: [quorum]}
  - kill: 2
  - name: the ring forms after 2.2 s
    wait: 6s
    settle: false
    expect: {callbacks: {t: []}}
  - wait: 2s
    settle: false
    expect: {quorate: {1: true}, callbacks: {t: [{quorum: {quorate: true}}]}}
---
scenario: served-heuristics-take-too-long
description: Heuristics that do not finish within heuristics.sync_timeout count as failed, so the other half gets the vote.
tags: [qdevice, qnetd]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, heuristics: {mode: sync, sync_timeout: 3s, exec_ping: ping}}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - heuristics: {1: {says: pass, takes: 5s}}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
