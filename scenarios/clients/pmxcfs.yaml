scenario: client-pmxcfs
description: pmxcfs starts over on any error and retries a failed trackstart. If the first trackstart took effect, every retry returns CS_ERR_EXIST; a new handle recovers from this.
tags: [clients, tracking, errors]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: pmxcfs, flags: [CHANGES], context: 1}
    expect: {reply: OK}
  - trackstart: {node: 1, client: pmxcfs, flags: [CHANGES], context: 2}
    expect: {reply: EXIST}
  - trackstart: {node: 1, client: pmxcfs, flags: [CHANGES], context: 3}
    expect: {reply: EXIST, callbacks: {pmxcfs: [{nodelist: {context: 3}}, {quorum: {context: 3}}]}}
  - name: the first tracker is still active
    crash: 3
    expect: {callbacks: {pmxcfs: [{nodelist: {context: 1, members: [1, 2]}}, {quorum: {context: 1, quorate: true}}]}}
  - finalize: {node: 1, client: pmxcfs}
  - initialize: {node: 1, client: pmxcfs}
    expect: {reply: OK}
  - trackstart: {node: 1, client: pmxcfs, flags: [CHANGES], context: 4}
    expect: {reply: OK, callbacks: {pmxcfs: [{nodelist: {context: 4, members: [1, 2]}}, {quorum: {context: 4, quorate: true}}]}}
  - name: one tracker, not two
    crash: 2
    expect: {callbacks: {pmxcfs: [{nodelist: {context: 4, members: [1]}}, {quorum: {context: 4, quorate: false}}]}}
