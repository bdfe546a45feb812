# A disk-based device polls from inside its callbacks, with the ring id it just received, so no sync waits for it.
scenario: disk-device-polls-inside-callbacks
description: A device that polls in its nodelist callback does not delay the sync, although sync_timeout is 20 s.
tags: [clients, qdevice]
cluster: {nodes: 3, quorum: {device: {model: disk, votes: 2, timeout: 60s, sync_timeout: 20s}}}
steps:
  - start: all
  - qdevice_register: {node: 3, client: disk, name: disk, in_callback: qdevice_poll}
    expect: {reply: OK, info: {3: {qdevice_votes: 2, total_votes: 3, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - name: the first nodelist callback triggers the first poll
    trackstart: {node: 3, client: disk, flags: [CHANGES], context: 3}
    expect:
      reply: OK
      callbacks:
        disk:
          - nodelist: {members: [1, 2, 3]}
          - quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 0: 0}}
      info: {3: {total_votes: 5, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}
  - name: the device votes for the survivors' ring during the sync
    crash: [1, 2]
    expect:
      callbacks: {disk: [{nodelist: {members: [3]}}, {quorum: {context: 3, quorate: true, nodes: {1: dead, 2: dead, 3: member, 0: 0}}}]}
      info: {3: {total_votes: 3, quorum: 3, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}
---
scenario: disk-device-asks-inside-callbacks
description: A manually dispatching client calls getinfo from inside every callback. The replies arrive while the dispatch is in progress.
tags: [clients, qdevice]
simulated_only: a real client reports a callback before the call inside it blocks, a simulated one afterwards
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: disk, dispatch: manual, in_callback: getinfo}
    expect: {callbacks: {disk: []}}
  - crash: 3
  - dispatch: {node: 1, client: disk, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {disk: [{nodelist: {members: [1, 2, 3]}}]}}
  - name: while the daemon is paused, the dispatch blocks on its getinfo call
    pause: 1
  - dispatch: {node: 1, client: disk}
    expect: {callbacks: {disk: []}}
  - resume: 1
    after: 1s
    expect: {callbacks_include: {disk: [quorum, {nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
