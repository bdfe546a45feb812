scenario: flags-contexts-are-64-bits
description: The context passed to trackstart is returned intact in every kind of callback, from 0 to 2^64-1, so a program may pass a pointer in it.
tags: [flags, trackstart, context]
matrix:
  context: [0, 4294967296, 9223372036854775808, 18446744073709551615]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: "${context}", flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: "${context}"}
          - quorum: {context: "${context}", quorate: true}
  # A second context on the same daemon, to detect a mix-up.
  - trackstart: {node: 1, client: b, context: 5, flags: [CHANGES_ONLY]}
  - crash: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: "${context}", members: [1, 3]}
          - quorum: {context: "${context}", quorate: true}
        b:
          - nodelist: {context: 5, members: [1, 3]}
          - quorum: {context: 5, quorate: true}
  - setexpected: {node: 3, client: admin, votes: 2}
    expect:
      callbacks:
        a: [expected_votes: {context: "${context}", expected_votes: 2}]
        b: [expected_votes: {context: 5, expected_votes: 2}]
  - name: the handle's context (context_get) is separate
    context_get: {node: 1, client: a}
    expect: {reply: {error: OK, context: 0}}
---
scenario: handle-contexts-are-pointers
description: context_get returns all 64 bits of what context_set was given, in both libraries.
tags: [flags, context]
matrix:
  library: [votequorum, quorum]
cluster: {nodes: 1}
steps:
  - start: all
  - context_set: {node: 1, client: a, library: "${library}", context: 18446744073709551614}
  - context_get: {node: 1, client: a}
    expect: {reply: {context: 18446744073709551614}}
