scenario: client-dlm-controld
description: dlm_controld tracks CHANGES and compares memberships. Reading one event at a time, it gets the nodelist and quorum callbacks of each ring in order, none skipped or merged.
tags: [clients, dispatch]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: dlm, dispatch: manual, flags: [CHANGES], context: 9}
  - dispatch: {node: 1, client: dlm, type: ALL}
    expect: {reply: {error: OK, dispatched: 2}, callbacks: {dlm: [{nodelist: {context: 9, members: [1, 2, 3, 4]}}, {quorum: {quorate: true}}]}}
  - crash: 4
  - crash: 3
  - crash: 2
  - name: dispatch resumes, one event at a time
    dispatch: {node: 1, client: dlm, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}, callbacks: {dlm: [{nodelist: {members: [1, 2, 3]}}]}}
  - dispatch: {node: 1, client: dlm, type: ONE}
    expect: {callbacks: {dlm: [{quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead}}}]}}
  - name: then the rest at once
    dispatch: {node: 1, client: dlm, type: ALL}
    expect:
      reply: {error: OK, dispatched: 4}
      callbacks:
        dlm:
          - nodelist: {context: 9, members: [1, 2]}
          - quorum: {context: 9, quorate: false, nodes: {1: member, 2: member, 3: dead, 4: dead}}
          - nodelist: {context: 9, members: [1]}
          - quorum: {context: 9, quorate: false, nodes: {1: member, 2: dead, 3: dead, 4: dead}}
  - dispatch: {node: 1, client: dlm, type: ALL}
    expect: {reply: {error: OK, dispatched: 0}, callbacks: {dlm: []}}
