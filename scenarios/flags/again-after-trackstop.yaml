scenario: flags-again-after-trackstop
description: After trackstop the same connection may track again with another context and other flags, and nothing of the first subscription remains.
tags: [flags, trackstart, trackstop]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {a: [nodelist: {context: 1}, quorum: {context: 1}]}}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK, callbacks: {a: []}}
  - crash: 3
    expect: {callbacks: {a: []}}
  - name: another context, and no snapshot this time
    trackstart: {node: 1, client: a, context: 2, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {a: []}}
  - start: 3
    expect:
      callbacks_include:
        a:
          - nodelist: {context: 2, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - name: a snapshot in between leaves no subscription behind
    trackstart: {node: 1, client: a, context: 3, flags: [CURRENT]}
    expect: {reply: OK, callbacks: {a: [nodelist: {context: 3}, quorum: {context: 3}]}}
  - trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - trackstart: {node: 1, client: a, context: 4, flags: [CURRENT, CHANGES]}
    expect: {reply: OK, callbacks: {a: [nodelist: {context: 4}, quorum: {context: 4}]}}
  - name: once, not three times
    stop: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 4, members: [1, 3]}
          - quorum: {context: 4, quorate: true, nodes: {1: member, 2: dead, 3: member}}
---
scenario: flags-same-flags-again-after-trackstop
description: A client that tracks again with the same flags gets later changes with its new context, and never those that it missed.
tags: [flags, trackstart, trackstop]
matrix:
  flags: [CHANGES, CHANGES_ONLY]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: "${flags}"}
    expect: {reply: OK}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - crash: 3
    expect: {callbacks: {a: []}}
  - trackstart: {node: 1, client: a, context: 2, flags: "${flags}"}
    expect: {reply: OK}
  - start: 3
    expect:
      callbacks_include:
        a:
          - nodelist: {context: 2, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true}
