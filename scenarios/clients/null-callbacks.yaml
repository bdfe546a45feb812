scenario: client-with-null-callbacks
description: Callbacks may be NULL; their notifications are consumed silently, and the others are delivered as usual.
tags: [clients, callbacks]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: quorum-only, callbacks: [quorum], flags: [CHANGES], context: 1}
    expect: {callbacks: {quorum-only: [{quorum: {context: 1, quorate: true}}]}}
  - trackstart: {node: 1, client: nodelist-only, callbacks: [nodelist], flags: [CHANGES], context: 2}
  - trackstart: {node: 1, client: votes-only, callbacks: [expected_votes], flags: [CHANGES], context: 3}
  - trackstart: {node: 1, client: deaf, callbacks: [], dispatch: manual, flags: [CHANGES], context: 4}
  - crash: 3
    expect:
      callbacks:
        quorum-only: [{quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}}]
        nodelist-only: [{nodelist: {context: 2, members: [1, 2]}}]
        votes-only: []
  - setexpected: {node: 1, client: votes-only, votes: 2}
    expect: {reply: OK, callbacks: {quorum-only: [], nodelist-only: [], votes-only: [{expected_votes: {context: 3, expected_votes: 2}}]}}
  - name: 2 notifications for the snapshot, 2 for the ring and 1 for the votes, all discarded
    dispatch: {node: 1, client: deaf, type: ALL}
    expect: {reply: {error: OK, dispatched: 5}, callbacks: {deaf: []}}
