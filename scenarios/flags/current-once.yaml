# CURRENT alone is one snapshot, not a subscription.
scenario: flags-current-once
description: CURRENT without CHANGES delivers one snapshot of the membership and quorum state and nothing more, so a program can query once without subscribing.
tags: [flags, trackstart, snapshot]
matrix:
  flags: [1, 9, 0x80000001] # CURRENT, and CURRENT with undefined bits
cluster:
  nodes: 3
steps:
  - start: all
  - name: one snapshot, before the reply
    trackstart: {node: 1, client: a, context: 7, flags: "${flags}"}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 7, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 7, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: it does not track
    trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - crash: 3
    expect: {callbacks: {a: []}}
  - name: a second call returns the current state with the new context, not CS_ERR_EXIST
    trackstart: {node: 1, client: a, context: 8, flags: "${flags}"}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 8, members: [1, 2]}
          - quorum: {context: 8, quorate: true, nodes: {1: member, 2: member, 3: dead}}
  - setexpected: {node: 2, client: admin, votes: 2}
    expect: {callbacks: {a: []}}
  - stop: 2
    expect:
      quorate: {1: false}
      callbacks: {a: []}
  - name: a snapshot also shows lost quorum
    trackstart: {node: 1, client: a, context: 9, flags: "${flags}"}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 9, members: [1]}
          - quorum: {context: 9, quorate: false, nodes: {1: member, 2: dead, 3: dead}}
