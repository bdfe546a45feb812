scenario: client-never-dispatches
description: The queue of a client that does not dispatch grows without limit and keeps every notification; another client on that node is not held up by it.
tags: [clients, dispatch, queue]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: asleep, dispatch: manual, flags: [CHANGES], context: 1}
  - trackstart: {node: 1, client: awake, flags: [CHANGES_ONLY], context: 2}
  - setexpected: {node: 2, client: admin, votes: 4}
  - setvotes: {node: 2, client: admin, votes: 3}
  - crash: 3
    expect: {callbacks: {asleep: [], awake: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - crash: 2
  - name: the client finally dispatches
    dispatch: {node: 1, client: asleep, type: ALL}
    expect:
      reply: {error: OK, dispatched: 8}
      callbacks:
        asleep:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
          - expected_votes: {context: 1, expected_votes: 4}
          - expected_votes: {context: 1, expected_votes: 5}
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
          - nodelist: {context: 1, members: [1]}
          - quorum: {context: 1, quorate: false, nodes: [[2, dead], [3, dead], [1, member]]}
  - dispatch: {node: 1, client: asleep, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
---
scenario: client-queue-after-trackstop
description: Callbacks queued before trackstop are still delivered, with the old context. Later changes are not queued.
tags: [clients, queue, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, dispatch: manual, flags: [CHANGES], context: 1}
  - crash: 3
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - crash: 2
  - dispatch: {node: 1, client: a, type: ALL}
    expect:
      reply: {error: OK, dispatched: 4}
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true}
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
