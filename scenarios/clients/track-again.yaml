scenario: client-tracks-late-after-trackstop
description: A client that stops tracking and starts again with another context becomes the newest tracker, and its callbacks carry only the new context.
tags: [clients, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
  - trackstart: {node: 1, client: b, flags: [CHANGES_ONLY], context: 2}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - setexpected: {node: 2, client: op, votes: 4}
    expect: {callbacks: {a: [], b: [{expected_votes: {context: 2, expected_votes: 4}}]}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 11}
    expect: {reply: OK, callbacks: {a: []}}
  - crash: 3
    expect:
      callbacks:
        a: [{nodelist: {context: 11, members: [1, 2]}}, {quorum: {context: 11, quorate: false}}]
        b: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {context: 2, quorate: false}}]
