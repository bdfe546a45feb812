scenario: served-node-wants-another-tie-breaker
description: qnetd keeps the settings of the first client that connects, and rejects a client with different ones. Node 2 has no device vote until it is the only client.
tags: [qdevice, qnetd, setting]
cluster:
  nodes: [1, {nodeid: 2, quorum: {device: {net: {tie_breaker: highest}}}}]
  qnetd: true
  quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 2}}}
  - kill: 1
    expect: {quorate: {2: true}, info: {2: {total_votes: 2}}}
---
scenario: served-node-wants-another-algorithm
description: The same with a different algorithm. When corosync-qdevice stops on node 1, qnetd accepts node 2.
tags: [qdevice, qnetd, setting]
cluster:
  nodes: [1, {nodeid: 2, quorum: {device: {net: {algorithm: lms}}}}]
  qnetd: true
  quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 2}}}
  - qdevice_stop: 1
    expect: {info: {1: {total_votes: 2}, 2: {total_votes: 3}}}
---
scenario: served-one-device-does-not-keep-the-vote
description: The half that has the vote keeps it only if all clients enable keep_active_partition_tie_breaker. Otherwise the tie breaker gives the vote to node 1 when it returns.
tags: [qdevice, qnetd]
matrix: {keep: [on, off]}
cluster:
  nodes: [1, {nodeid: 2, quorum: {device: {net: {keep_active_partition_tie_breaker: "${keep}"}}}}]
  qnetd: true
  quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}}
  - kill: 1
    expect: {quorate: {2: true}}
  - start: 1
    expect: {split_brain: false}
---
scenario: served-node-asks-another-server
description: One node has the wrong qnetd host. Its device never gets a vote, and the other node does not notice.
tags: [qdevice, qnetd, setting]
cluster:
  nodes: [1, {nodeid: 2, quorum: {device: {net: {host: qnetd2}}}}]
  qnetd: true
  quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 2}}}
---
scenario: served-heuristics-of-one-node
description: Only node 2 has heuristics. Its half wins while they pass, and loses when they fail.
tags: [qdevice, qnetd, heuristics]
cluster:
  nodes: [1, {nodeid: 2, quorum: {device: {heuristics: {mode: on, interval: 5s, exec_ping: ping}}}}]
  qnetd: true
  quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
  - heuristics: {2: fail}
  - wait: 6s
    expect: {quorate: {1: true, 2: false}}
---
scenario: served-reload-changes-the-tie-breaker
description: corosync-qdevice reads the net section only at startup. The first one to restart is rejected, because the other still uses the old tie breaker. The new one takes effect when the last has restarted.
tags: [qdevice, qnetd, reload]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - reload: {quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500, net: {tie_breaker: 2}}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}}
  - heal: all
  - qdevice_stop: 1
  - qdevice_start: 1
    expect: {info: {1: {total_votes: 2}, 2: {total_votes: 3}}}
  - qdevice_stop: 2
  - qdevice_start: 2
  - wait: 10s
    expect: {info: {1: {total_votes: 3}, 2: {total_votes: 3}}}
  - partition: [[1], [2]]
    expect: {quorate: {1: false, 2: true}}
---
scenario: served-reload-brings-heuristics
description: A running corosync-qdevice rereads its heuristics on each reload.
tags: [qdevice, qnetd, reload, heuristics]
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500}}}
totem: {token: 1000, token_coefficient: 0}
steps:
  - start: all
  - partition: [[1], [2]]
    expect: {quorate: {1: true, 2: false}}
  - reload: {quorum: {device: {model: net, votes: 1, timeout: 2500, sync_timeout: 7500, heuristics: {mode: on, interval: 5s, exec_ping: ping}}}}
  - heuristics: {1: fail}
    settle: false
  - name: 4 s after the reload
    wait: 4s
    settle: false
    expect: {quorate: {1: true, 2: false}}
  - wait: 2s
    settle: false
    expect: {quorate: {1: false, 2: true}}
