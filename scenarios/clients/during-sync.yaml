scenario: votes-set-while-held
description: votequorum serves setexpected and setvotes during a sync. Their effect is reported in one quorum callback when the sync ends.
tags: [clients, sync, setexpected, setvotes, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 20s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
  - crash: 3
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}]}}
  - name: two votes of four are not a quorum; two more votes make one
    setvotes: {node: 1, client: admin, of: 2, votes: 3}
    expect: {reply: OK, info: {1: [{total_votes: 4}, {of: 2, node_votes: 3}]}}
  - name: a value below the current total votes is rejected as usual
    setexpected: {node: 1, client: admin, votes: 3}
    expect: {reply: INVALID_PARAM}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect:
      quorate: {1: true, 2: true}
      callbacks_include: {a: [{quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: dead, 0: 0}}}]}
      info: {1: {total_votes: 4, node_expected_votes: 5, quorum: 3}, 2: {total_votes: 4, node_expected_votes: 5, quorum: 3}}
