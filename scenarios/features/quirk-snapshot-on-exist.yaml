# Q4; with the quirk in all combinations: flags/twice-is-exist.yaml.
scenario: quirk-snapshot-on-exist
description: A rejected second trackstart still delivers a snapshot, with the context of the rejected call.
tags: [features, quirk, trackstart, snapshot-on-exist]
cluster:
  nodes: 2
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {a: []}}
  - trackstart: {node: 1, client: a, context: 2, flags: [CURRENT]}
    expect: {reply: EXIST, callbacks: {a: [nodelist: {context: 2}, quorum: {context: 2}]}}
---
scenario: quirk-snapshot-on-exist-off
description: Without the quirk, a second trackstart is rejected and has no other effect. A connection that is not tracking still gets a snapshot.
tags: [features, quirk, trackstart, snapshot-on-exist]
matrix:
  flags: [1, 2, 7]
cluster:
  nodes: 2
  quirks: {snapshot-on-exist: false}
steps:
  - start: all
  - trackstart: {node: 1, client: a, context: 1, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {a: []}}
  - trackstart: {node: 1, client: a, context: 2, flags: "${flags}"}
    expect: {reply: EXIST, callbacks: {a: []}}
  - trackstart: {node: 1, client: b, context: 3, flags: "${flags}"}
    expect: {reply: OK, callbacks: {a: [], b: [nodelist: {context: 3}, quorum: {context: 3}]}}
