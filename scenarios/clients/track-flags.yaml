scenario: clients-of-all-flags
description: CURRENT delivers one snapshot, CHANGES a snapshot and later changes, CHANGES_ONLY only later changes. No flags, or only unknown bits, deliver nothing. Each client gets its own context.
tags: [clients, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: current, flags: [CURRENT], context: 1}
    expect: {reply: OK, callbacks: {current: [{nodelist: {context: 1, members: [1, 2, 3]}}, {quorum: {context: 1}}]}}
  - trackstart: {node: 1, client: changes, flags: [CHANGES], context: 2}
    expect: {reply: OK, callbacks: {changes: [{nodelist: {context: 2, members: [1, 2, 3]}}, {quorum: {context: 2}}]}}
  - trackstart: {node: 1, client: only, flags: [CHANGES_ONLY], context: 4}
    expect: {reply: OK, callbacks: {only: []}}
  - trackstart: {node: 1, client: all, flags: [CURRENT, CHANGES, CHANGES_ONLY], context: 7}
    expect: {reply: OK, callbacks: {all: [{nodelist: {context: 7, members: [1, 2, 3]}}, {quorum: {context: 7}}]}}
  - trackstart: {node: 1, client: none, flags: 0, context: 8}
    expect: {reply: OK, callbacks: {none: []}}
  - trackstart: {node: 1, client: unknown, flags: 4294967288, context: 9}
    expect: {reply: OK, callbacks: {unknown: []}}
  - crash: 3
    expect:
      callbacks:
        current: []
        changes: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {context: 2, quorate: true}}]
        only: [{nodelist: {context: 4, members: [1, 2]}}, {quorum: {context: 4, quorate: true}}]
        all: [{nodelist: {context: 7, members: [1, 2]}}, {quorum: {context: 7, quorate: true}}]
        none: []
        unknown: []
  - trackstop: {node: 1, client: current}
    expect: {reply: NOT_EXIST}
  - trackstop: {node: 1, client: none}
    expect: {reply: NOT_EXIST}
  - trackstop: {node: 1, client: only}
    expect: {reply: OK}
  - setexpected: {node: 2, client: admin, votes: 2}
    expect:
      reply: OK
      callbacks:
        current: []
        changes: [{expected_votes: {context: 2, expected_votes: 2}}]
        only: []
        all: [{expected_votes: {context: 7, expected_votes: 2}}]
        none: []
        unknown: []
