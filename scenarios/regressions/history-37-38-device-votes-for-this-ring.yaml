scenario: history-37-38-device-votes-for-this-ring
description: A sync waits for the device (in 2014 it ended with quorum lost before the device could vote). A poll for the previous ring is rejected and does not end the wait (it used to be counted).
tags: [regression, qdevice, sync]
simulated_only: it waits for 9 s of a 10 s timer, and the steps of real daemons take the rest to settle
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 10s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - name: a poll that was in flight when the ring changed
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1, ring: stale}
    expect: {reply: MESSAGE_ERROR, callbacks: {q: []}}
  - wait: 9s
    expect: {callbacks: {q: []}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, callbacks: {q: [{quorum: {context: 1, quorate: true}}]}}
---
scenario: history-38-default-sync-timeout
description: Without sync_timeout, the wait for the device ends after 30 seconds.
tags: [regression, qdevice, timeout]
simulated_only: its waits end 100 ms before and after a timer, and a step of real daemons takes longer than that to settle
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {members: [1]}}]}}
  - wait: 29900ms
    expect: {callbacks: {q: []}}
  - wait: 200ms
    expect: {callbacks: {q: [{quorum: {quorate: false}}]}}
