scenario: client-notifyd
description: notifyd and sam dispatch one callback per wake-up, so they fall one callback behind with each ring. They still get every callback, in order.
tags: [clients, dispatch]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: notifyd, dispatch: manual, flags: [CHANGES], context: 1}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {callbacks: {notifyd: [{nodelist: {members: [1, 2, 3]}}]}}
  - crash: 3
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {callbacks: {notifyd: [{quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}}]}}
  - crash: 2
  - name: quorum is already lost, but notifyd only now sees the previous ring
    dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {quorate: {1: false}, callbacks: {notifyd: [{nodelist: {members: [1, 2]}}]}}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {callbacks: {notifyd: [{quorum: {quorate: true, nodes: {1: member, 2: member, 3: dead}}}]}}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {callbacks: {notifyd: [{nodelist: {members: [1]}}]}}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {notifyd: [{quorum: {quorate: false, nodes: {1: member, 2: dead, 3: dead}}}]}}
---
scenario: client-notifyd-waits-in-dispatch
description: DISPATCH_ONE on an empty queue blocks until the first callback. The second callback of the same ring is left for the next call.
tags: [clients, dispatch]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: notifyd, dispatch: manual, flags: [CHANGES_ONLY], context: 1}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {callbacks: {notifyd: []}}
  - crash: 3
    expect: {callbacks: {notifyd: [{nodelist: {context: 1, members: [1, 2]}}]}}
  - dispatch: {node: 1, client: notifyd, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {notifyd: [{quorum: {context: 1, quorate: true}}]}}
