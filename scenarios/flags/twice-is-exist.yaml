# A connection can track only once. A second trackstart is rejected, but (quirk
# snapshot-on-exist) its snapshot is still sent, with the context of the rejected call.
scenario: flags-twice-exist-with-a-snapshot
description: A second trackstart with CURRENT or CHANGES returns CS_ERR_EXIST but still delivers its snapshot, with the new context. A client must not take a callback as a sign of success.
tags: [flags, trackstart, exist, quirk]
matrix:
  first: [2, 4, 7]
  second: [1, 2, 3, 5, 6, 7]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: "${first}"}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, context: 2, flags: "${second}"}
    expect:
      reply: EXIST
      callbacks:
        a:
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: the first context and flags still apply, and each change is reported once
    crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
  - name: one trackstop ends it
    trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - start: 3
    expect: {callbacks: {a: []}}
---
scenario: flags-twice-exist-without-a-snapshot
description: A second trackstart that requests no snapshot returns CS_ERR_EXIST and has no other effect, even if its flags would not have started tracking.
tags: [flags, trackstart, exist]
matrix:
  first: [2, 4, 7]
  second: [4, 0, 8, 0x80000000]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: "${first}"}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, context: 2, flags: "${second}"}
    expect:
      reply: EXIST
      callbacks: {a: []}
  - crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
