scenario: votes-no-resources
description: With totem's queue full, setexpected and setvotes return CS_ERR_NO_RESOURCES, not CS_OK (2017, history row 50). No message is sent, but as in the real daemon, the local change is kept until the call is repeated.
tags: [errors, regression, history-50, setexpected, setvotes, quirk]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - fault: {node: 1, client: a, call: setvotes, error: NO_RESOURCES}
  - setvotes: {node: 1, client: a, of: 3, votes: 2}
    expect:
      reply: NO_RESOURCES
      callbacks: {a: [], b: []}
      info: {1: {of: 3, node_votes: 2}, 2: {of: 3, node_votes: 1}}
  - name: the second try
    setvotes: {node: 1, client: a, of: 3, votes: 2}
    expect:
      reply: OK
      callbacks: {a: [{expected_votes: {context: 1, expected_votes: 4}}], b: [{expected_votes: {context: 2, expected_votes: 4}}]}
      info: {1: [{of: 3, node_votes: 2}, {total_votes: 4, quorum: 3}], 2: [{of: 3, node_votes: 2}, {total_votes: 4, quorum: 3}]}
  - fault: {node: 1, client: a, call: setexpected, error: NO_RESOURCES}
  - setexpected: {node: 1, client: a, votes: 5}
    expect: {reply: NO_RESOURCES, callbacks: {a: [], b: []}, info: {2: {node_expected_votes: 4}, 3: {node_expected_votes: 4}}}
  - setexpected: {node: 1, client: a, votes: 5}
    expect:
      reply: OK
      info: {1: {node_expected_votes: 5}, 2: {node_expected_votes: 5}, 3: {node_expected_votes: 5}}
      callbacks_include: {b: [{expected_votes: {context: 2, expected_votes: 5}}]}
---
scenario: qdevice-no-resources
description: With totem's queue full, qdevice_register returns CS_ERR_TRY_AGAIN and registers nothing. The retry succeeds.
tags: [errors, qdevice]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - fault: {node: 1, client: q, call: qdevice_register, error: NO_RESOURCES}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: TRY_AGAIN, info: {1: {flags: [QUORATE], qdevice_name: ""}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK, info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qd}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {context: 1, members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {callbacks: {q: [{quorum: {context: 1, quorate: true}}]}}
---
scenario: no-resources-is-no-matter-of-connecting
description: With totem's queue full, initialize, getinfo and trackstart succeed, because they send no message.
tags: [errors, initialize]
cluster: {nodes: 1}
steps:
  - start: all
  - fault: {node: 1, client: a, call: any, error: NO_RESOURCES}
  - getinfo: {node: 1, client: a}
    expect: {reply: OK}
  - fault: {node: 1, client: b, call: any, error: NO_RESOURCES}
  - trackstart: {node: 1, client: b, flags: [CURRENT], context: 1}
    expect: {reply: OK, callbacks: {b: [nodelist: {members: [1]}, quorum: {quorate: true}]}}
---
scenario: qdevice-no-resources-once-registered
description: With totem's queue full, the calls of a registered device return CS_OK, but no message is sent. Its vote, master_wins and unregistration are known only locally until the next ring; a rename is lost entirely.
tags: [errors, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 2, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: [1, 2]
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - fault: {node: 1, client: q, call: qdevice_poll, error: NO_RESOURCES}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      reply: OK
      quorate: {all: false}
      info:
        1: {flags: [QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}
        2: {of: 1, flags: [QDEVICE_REGISTERED]}
  - name: the next poll changes nothing, so it sends nothing either
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, quorate: {all: false}, info: {2: {of: 1, flags: [QDEVICE_REGISTERED]}}}
  - fault: {node: 1, client: q, call: qdevice_master_wins, error: NO_RESOURCES}
  - qdevice_master_wins: {node: 1, client: q, name: qd, allow: 1}
    expect: {reply: OK, info: {2: {of: 1, flags: [QDEVICE_REGISTERED]}}}
  - fault: {node: 1, client: q, call: qdevice_update, error: NO_RESOURCES}
  - qdevice_update: {node: 1, client: q, name: qd, new_name: qe}
    expect: {reply: OK, info: {1: {qdevice_name: qd}, 2: {qdevice_name: qd}}}
  - name: a poll that changes the vote reaches the other node
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {reply: OK, info: {2: {of: 1, flags: [QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_MASTER_WINS]}}}
  - fault: {node: 1, client: q, call: qdevice_unregister, error: NO_RESOURCES}
  - qdevice_unregister: {node: 1, client: q, name: qd}
    expect:
      reply: OK
      info: {1: {flags: [], qdevice_name: qd}, 2: {of: 1, flags: [QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_MASTER_WINS], qdevice_name: qd}}
  - name: the old name is still in use
    qdevice_register: {node: 1, client: q, name: qe}
    expect: {reply: EXIST}
  - start: 3
    expect: {info: {2: {of: 1, flags: [QUORATE]}}}
---
scenario: no-resources-waits-for-the-call
description: A full-queue fault injected for any call is not consumed by the call's implicit initialize, nor by the client's automatic dispatch.
tags: [errors, qdevice, setexpected]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - fault: {node: 1, client: d, error: NO_RESOURCES}
  - qdevice_register: {node: 1, client: d, name: qd}
    expect: {reply: TRY_AGAIN}
  - trackstart: {node: 2, client: a, flags: [CHANGES]}
  - fault: {node: 2, client: a, error: NO_RESOURCES}
  - qdevice_register: {node: 1, client: d, name: qd}
    expect: {reply: OK}
  - setexpected: {node: 1, client: d, votes: 2}
    expect: {reply: OK, callbacks: {a: [expected_votes: {expected_votes: 2}, expected_votes: {expected_votes: 3}]}}
  - setexpected: {node: 2, client: a, votes: 3}
    expect: {reply: NO_RESOURCES, callbacks: {a: []}}
