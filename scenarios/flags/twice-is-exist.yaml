# A connection can track only once. A second trackstart is rejected, but (quirk
# snapshot-on-exist) its snapshot is still sent, with the context of the rejected call.
scenario: flags-twice-exist
description: A second trackstart returns CS_ERR_EXIST, even if its flags would not have started tracking. With CURRENT or CHANGES it still delivers its snapshot, with the new context, so a client must not take a callback as a sign of success.
tags: [flags, trackstart, exist, quirk]
matrix:
  first: [2, 4, 7]
  second:
    - flags: 1
      gets: &snapshot
        - nodelist: {context: 2, ring: {nodeid: 1}, members: [1, 2, 3]}
        - quorum: {context: 2, quorate: true, nodes: {1: member, 2: member, 3: member}}
    - {flags: 2, gets: *snapshot}
    - {flags: 3, gets: *snapshot}
    - {flags: 5, gets: *snapshot}
    - {flags: 6, gets: *snapshot}
    - {flags: 7, gets: *snapshot}
    - {flags: 4, gets: []}
    - {flags: 0, gets: []}
    - {flags: 8, gets: []}
    - {flags: 0x80000000, gets: []}
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: "${first}"}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, context: 2, flags: "${second.flags}"}
    expect: {reply: EXIST, callbacks: {a: "${second.gets}"}}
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
