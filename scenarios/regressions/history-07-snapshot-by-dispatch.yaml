scenario: history-07-snapshot-by-dispatch
description: The snapshot of trackstart(CURRENT) is delivered by dispatch, after the reply (in 2009 it was sent in place of the reply).
tags: [regression, dispatch, tracking]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CURRENT], context: 1}
    expect: {reply: OK, callbacks: {a: []}}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: {error: OK, node_id: 1, total_votes: 2}, callbacks: {a: []}}
  - dispatch: {node: 1, client: a, type: ALL}
    expect: {reply: {error: OK, dispatched: 2}, callbacks: {a: [{nodelist: {context: 1, members: [1, 2]}}, {quorum: {context: 1, quorate: true}}]}}
