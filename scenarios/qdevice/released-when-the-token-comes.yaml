# Recordings qdevice-crash-before-release, qdevice-crash-before-last-release. On an idle ring, four nodes with a
# 600 ms token timeout hold the token for 351 ms per rotation: 800 ms after the last message, it is 250 ms away.
scenario: sync-goes-on-when-the-token-comes
description: A poll releases a held sync, but the quorum callback is delivered only when the token arrives. A crash before that ends the ring, and its quorum state is never reported.
tags: [qdevice, sync, timing]
cluster: {nodes: 4, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 20s}}}
totem: {token: 600ms}
choices: {} # the token must arrive after the crash
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES_ONLY], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 4
    expect: {callbacks: {q: [{nodelist: {members: [1, 2, 3]}}]}}
  - wait: 800ms
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, callbacks: {q: []}}
  - crash: 3
    after: 90ms
    settle: false
    expect: {callbacks: {q: [{nodelist: {members: [1, 2]}}]}}
  - wait: 800ms
  - name: nothing crashes this time
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {quorate: true, nodes: [[2, member], [3, dead], [4, dead], [1, member], [0, 0]]}}]}}
