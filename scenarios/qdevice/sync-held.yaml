scenario: sync-held-until-poll
description: After a partition, each side delays its quorum callback until its device has polled, so the half that the device chooses never loses quorum (recording qdevice-2-nodes).
tags: [qdevice, sync]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q1, flags: [CHANGES], context: 1}
  - trackstart: {node: 2, client: q2, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q1, name: qd}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
    expect: {info: {1: {total_votes: 3, quorum: 2}, 2: {total_votes: 3, quorum: 2}}}
  - name: nodelist callbacks only; getinfo still shows the old state
    partition: [[1], [2]]
    expect:
      callbacks:
        q1: [{nodelist: {context: 1, ring: {nodeid: 1}, members: [1]}}]
        q2: [{nodelist: {context: 2, ring: {nodeid: 2}, members: [2]}}]
  - name: chosen, never inquorate
    qdevice_poll: {node: 1, client: q1, name: qd, cast_vote: 1}
    expect:
      reply: OK
      callbacks: {q1: [{quorum: {context: 1, quorate: true, nodes: [[2, dead], [1, member], [0, 0]]}}], q2: []}
  - name: not chosen
    qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 0}
    expect:
      reply: OK
      callbacks: {q1: [], q2: [{quorum: {context: 2, quorate: false, nodes: [[1, dead], [2, member], [0, 0]]}}]}
      quorate: {1: true, 2: false}
      split_brain: false
---
scenario: sync-held-until-unregister
description: Unregistering releases the held sync at once, without the device's vote (recording qdevice-unregister-while-held).
tags: [qdevice, sync]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 4s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - qdevice_unregister: {node: 1, client: q, name: qd}
    expect:
      reply: OK
      callbacks: {q: [{quorum: {context: 1, quorate: false, nodes: [[2, dead], [1, member]]}}]}
      info: {1: {node_expected_votes: 3, total_votes: 1, quorum: 2, flags: []}}
  - name: its timer is cancelled too
    wait: 6s
    expect: {callbacks: {q: []}, quorate: {1: false}}
---
scenario: sync-held-until-timer
description: If the device does not poll, the held sync ends without its vote when sync_timeout expires, no earlier and not much later (hazard H11).
tags: [qdevice, sync, timeout, H11]
simulated_only: its waits end 100 ms before and after a timer, and a step of real daemons takes longer than that to settle
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 4s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - wait: 3900ms
    expect: {callbacks: {q: []}}
  - wait: 200ms
    expect:
      callbacks: {q: [{quorum: {context: 1, quorate: false, nodes: [[2, dead], [1, member], [0, 0]]}}]}
      info: {1: {total_votes: 1, quorum: 2, flags: [QDEVICE_REGISTERED]}}
---
scenario: sync-not-held-without-poll
description: A device that is registered but has never polled is not alive, and does not hold up a sync.
tags: [qdevice, sync]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 30s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - crash: 2
    expect:
      callbacks: {q: [{nodelist: {members: [1]}}, {quorum: {quorate: false, nodes: [[2, dead], [1, member], [0, 0]]}}]}
---
scenario: sync-held-by-one-holds-all
description: One member's device holds up the sync for every member of the ring, including those without a device.
tags: [qdevice, sync]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 2}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 3
    expect: {callbacks: {t: [{nodelist: {context: 2, members: [1, 2]}}]}}
  - wait: 3s
    expect: {callbacks: {t: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {t: [{quorum: {context: 2, quorate: false}}]}, quorate: {1: true, 2: false}}
---
scenario: sync-held-until-its-daemon-stops
description: A clean stop releases the sync that the node's device held up, so the other node gets the old ring's quorum callback before it forms a ring alone (recording qdevice-holder-stops).
tags: [qdevice, sync, stop]
simulated_only: a real daemon may leave before the sync that it has released ends on the other node
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 60s}}}
choices: {} # the stop must find both nodes in the held sync
steps:
  - start: 1
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - start: 2
  - trackstart: {node: 2, client: t, flags: [CHANGES_ONLY], context: 2}
  - stop: 1
    expect:
      callbacks:
        t:
          - quorum: {context: 2, nodes: [[1, member], [2, member]]}
          - nodelist: {members: [2]}
          - quorum: {context: 2, quorate: false, nodes: [[1, dead], [2, member]]}
