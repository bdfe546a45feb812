# A reload replaces all settings: if the new file omits them, the device's timeout returns to 10 s and its sync_timeout to 30 s.
scenario: reload-takes-the-device-timeout-out
description: A reload removes the device's timeout of 3 s. The device is still alive and counted 6 s after its last poll, but not after 10 s.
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
description: A reload removes the device's sync_timeout of 2 s. When a node crashes, the sync waits 30 s for a poll, and only then are trackers notified that quorum is lost.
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
