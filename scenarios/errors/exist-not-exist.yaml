scenario: exist-not-exist
description: A second trackstart returns CS_ERR_EXIST, still sends its snapshot (quirk Q4), and keeps the context and flags of the first. One trackstop ends tracking, which can then be started again.
tags: [errors, tracking, quirk]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 1}
    expect: {reply: OK, callbacks: {a: []}}
  - name: rejected, but the snapshot is still sent
    trackstart: {node: 1, client: a, flags: [CURRENT, CHANGES], context: 2}
    expect:
      reply: EXIST
      callbacks:
        a:
          - nodelist: {context: 2, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true}
  - name: rejected without a snapshot, because CHANGES_ONLY requests none
    trackstart: {node: 1, client: a, flags: [CHANGES_ONLY], context: 3}
    expect: {reply: EXIST, callbacks: {a: []}}
  - name: one callback of each kind, with the first context
    crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - start: 3
    expect: {callbacks: {a: []}}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 4}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 4, members: [1, 2, 3]}
          - quorum: {context: 4, quorate: true}
  - crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 4, members: [1, 2]}
          - quorum: {context: 4, quorate: true}
---
scenario: exist-as-documented
description: With quirk Q4 off, a rejected trackstart sends nothing, as the manual page implies.
tags: [errors, tracking, documented]
cluster: {nodes: 2, quirks: {snapshot-on-exist: false}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 2}
    expect: {reply: EXIST, callbacks: {a: []}}
  - crash: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1]}
          - quorum: {context: 1, quorate: false}
