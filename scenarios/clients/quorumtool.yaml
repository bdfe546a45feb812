scenario: client-quorumtool-s
description: corosync-quorumtool -s asks for CURRENT, dispatches one callback at a time, and calls trackstop on a connection that never tracked. The first event is the nodelist, and CS_ERR_NOT_EXIST is harmless.
tags: [clients, dispatch, tracking]
cluster: {nodes: 3}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: tool, dispatch: manual, flags: [CURRENT], context: 5}
    expect: {reply: OK}
  - dispatch: {node: 1, client: tool, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {tool: [{nodelist: {context: 5, ring: {nodeid: 1}, members: [1, 2]}}]}}
  - trackstop: {node: 1, client: tool}
    expect: {reply: NOT_EXIST}
  - name: queued callbacks stay queued
    dispatch: {node: 1, client: tool, type: ONE}
    expect: {callbacks: {tool: [{quorum: {context: 5, quorate: true, nodes: [[2, member], [1, member]]}}]}}
  - start: 3
  - name: CURRENT delivers only one snapshot
    dispatch: {node: 1, client: tool, type: ALL}
    expect: {reply: {error: OK, dispatched: 0}, callbacks: {tool: []}}
  - name: each run of the tool asks again
    trackstart: {node: 1, client: tool, flags: [CURRENT], context: 6}
    expect: {reply: OK}
  - dispatch: {node: 1, client: tool, type: ALL}
    expect: {reply: {error: OK, dispatched: 2}, callbacks: {tool: [{nodelist: {context: 6, members: [1, 2, 3]}}, {quorum: {context: 6, quorate: true}}]}}
---
scenario: client-quorumtool-m
description: corosync-quorumtool -m wrongly waits for a nodelist with each quorum event. When a vote change affects quorum without a new ring, the quorum event arrives alone.
tags: [clients, dispatch, setvotes]
cluster: {nodes: [{nodeid: 1, quorum_votes: 3}, {nodeid: 2}, {nodeid: 3}]}
steps:
  - start: [2, 3]
    expect: {quorate: {2: false, 3: false}}
  - trackstart: {node: 2, client: monitor, dispatch: manual, flags: [CHANGES], context: 2}
  - dispatch: {node: 2, client: monitor, type: ALL}
    expect: {reply: {dispatched: 2}, callbacks: {monitor: [{nodelist: {members: [2, 3]}}, {quorum: {quorate: false}}]}}
  - setvotes: {node: 3, client: admin, votes: 2}
    expect: {reply: OK, quorate: {2: true, 3: true}}
  - dispatch: {node: 2, client: monitor, type: ALL}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {monitor: [{quorum: {context: 2, quorate: true, nodes: [[3, member], [2, member]]}}]}}
  - name: no nodelist to wait for
    dispatch: {node: 2, client: monitor, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN, callbacks: {monitor: []}}
