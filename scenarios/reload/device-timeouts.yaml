# A reload says all there is to say: a device's timeout that the new file leaves out is 10 s again, its sync_timeout 30 s.
scenario: reload-takes-the-device-timeout-out
description: The device's timeout of 3 s is gone from the new file; a device that is silent for 6 s is alive and counts, and after 10 s it does not.
tags: [reload, qdevice, timers]
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1, timeout: 3000}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker}
  - qdevice_register: {node: 1, client: device, name: Q}
  - reload: {quorum: {device: {model: net, votes: 1}}}
  - qdevice_poll: {node: 1, client: device, name: Q}
  - wait: 6s
  - getinfo: {node: 1, client: asks}
    expect: {reply: {error: OK, total_votes: 3, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}
  - wait: 5s
  - getinfo: {node: 1, client: asks}
    expect: {reply: {error: OK, total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED]}}
---
scenario: reload-takes-the-device-sync-timeout-out
description: The device's sync_timeout of 2 s is gone from the new file; when a node crashes the sync waits 30 s for a poll, and only then are trackers told that quorum is lost.
tags: [reload, qdevice, timers, unchecked-callbacks]
cluster:
  nodes: 3
  quorum: {device: {model: net, votes: 1, timeout: 25s, sync_timeout: 2000}}
steps:
  - start: all
  - trackstart: {node: 1, client: tracker}
  - reload: {quorum: {device: {model: net, votes: 1, timeout: 25s}}}
  - qdevice_register: {node: 1, client: device, name: Q}
  - qdevice_poll: {node: 1, client: device, name: Q}
  - crash: 3
  - wait: 6s
    expect: {callbacks: {tracker: []}}
  - wait: 40s
    expect: {callbacks_include: {tracker: [quorum: {quorate: false}]}}
