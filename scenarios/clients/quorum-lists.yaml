scenario: quorum-who-joined-and-left
description: libquorum's nodelist callback (model 1) lists the nodes that joined and left since the last one. A node that restarts before its failure is detected is in both lists, which votequorum's nodelist cannot express.
tags: [clients, libquorum, tracking, crash, pause]
cluster: {nodes: 3}
choices: {} # in other orders, the survivors form a ring before the restarted node joins
steps:
  - start: 1
  - trackstart: {node: 1, client: a, library: quorum, model: 1}
    expect: {callbacks: {a: [{nodelist: {members: [1], joined: [], left: []}}, {quorum: {quorate: false, members: [1]}}]}}
  - start: 2
    expect:
      callbacks: {a: [{nodelist: {ring: {nodeid: 1}, members: [1, 2], joined: [2], left: []}}, {quorum: {quorate: true, ring: {nodeid: 1}, members: [1, 2]}}]}
  - start: 3
    expect: {callbacks: {a: [{nodelist: {joined: [3], left: []}}, quorum]}}
  - wait: 2s # peers ignore a daemon that restarts just after it has joined
  - crash: 3
  - start: 3
    after: 100ms
    expect: {callbacks: {a: [{nodelist: {members: [1, 2, 3], joined: [3], left: [3]}}, {quorum: {members: [1, 2, 3]}}]}}
  - pause: 3
    expect: {callbacks: {a: [{nodelist: {members: [1, 2], joined: [], left: [3]}}, quorum]}}
  - resume: 3
    expect: {callbacks: {a: [{nodelist: {members: [1, 2, 3], joined: [3], left: []}}, quorum]}}
  - stop: [2, 3]
    expect: {callbacks_include: {a: [{quorum: {quorate: false, members: [1]}}]}}
---
scenario: quorum-calls-and-their-answers
description: Where libquorum differs from libvotequorum (trackstop always returns CS_OK, trackstart takes no context), and where it behaves the same.
tags: [clients, libquorum, errors]
matrix:
  model: [0, 1]
cluster: {nodes: 2}
steps:
  - start: all
  - initialize: {node: 1, client: a, library: quorum, model: "${model}", dispatch: manual}
    expect: {reply: OK}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, flags: [CHANGES]}
    expect: {reply: OK}
  - name: already tracking, but the snapshot is still sent
    trackstart: {node: 1, client: a, flags: [CHANGES]}
    expect: {reply: EXIST}
  - context_set: {node: 1, client: a, context: 7}
  - context_get: {node: 1, client: a}
    expect: {reply: {context: 7}}
  - dispatch: {node: 1, client: a, type: ONE}
    expect: {reply: {error: OK, dispatched: 1}}
  - dispatch: {node: 1, client: a}
    expect: {reply: OK, callbacks_include: {a: [quorum]}}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - dispatch: {node: 1, client: a, type: ONE_NONBLOCKING}
    expect: {reply: TRY_AGAIN}
  - crash: 1
  - getquorate: {node: 1, client: a}
    expect: {reply: LIBRARY}
  - start: 1
  - getquorate: {node: 1, client: a}
    expect: {reply: {quorate: true}}
  - finalize: {node: 1, client: a}
  - getquorate: {node: 1, client: a}
    expect: {reply: BAD_HANDLE}
---
scenario: quorum-lists-of-five-nodes
description: Both models of libquorum list all members of a larger ring. Two nodes that restart unnoticed have both left and joined, and a node that is left alone has not left. After trackstop no callback comes.
tags: [clients, libquorum, tracking, crash, partition]
cluster: {nodes: 5}
choices: {} # in other orders, the survivors form a ring before the restarted nodes join
steps:
  - start: all
  - trackstart: {node: 1, client: old, library: quorum, model: 0}
    expect: {callbacks: {old: [quorum: {quorate: true, members: [1, 2, 3, 4, 5]}]}}
  - trackstart: {node: 1, client: new, library: quorum, model: 1}
    expect: {callbacks: {new: [nodelist, quorum: {quorate: true, members: [1, 2, 3, 4, 5]}]}}
  - trackstop: old
  - wait: 2s # peers ignore a daemon that restarts just after it has joined
  - crash: [4, 5]
  - start: {nodes: [4, 5], together: true}
    after: 100ms
    expect: {callbacks: {old: []}, callbacks_include: {new: [nodelist: {members: [1, 2, 3, 4, 5], joined: [4, 5], left: [4, 5]}]}}
  - isolate: 1
    expect: {callbacks: {old: [], new: [nodelist: {members: [1], joined: [], left: [2, 3, 4, 5]}, quorum: {quorate: false, members: [1]}]}}
---
scenario: quorum-track-flags
description: CURRENT and CHANGES deliver a snapshot, and CHANGES and CHANGES_ONLY each later change. A client without callbacks gets nothing.
tags: [clients, libquorum, flags]
matrix:
  model: [0, 1]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 1, client: current, library: quorum, model: "${model}", callbacks: [quorum], flags: [CURRENT]}
    expect: {callbacks: {current: [quorum]}}
  - trackstart: {node: 1, client: changes, library: quorum, model: "${model}", callbacks: [quorum], flags: [CHANGES]}
    expect: {callbacks: {changes: [quorum]}}
  - trackstart: {node: 1, client: only, library: quorum, model: "${model}", callbacks: [quorum], flags: [CHANGES_ONLY]}
    expect: {callbacks: {only: []}}
  - trackstart: {node: 1, client: none, library: quorum, model: "${model}", callbacks: [], flags: [CHANGES]}
    expect: {reply: OK}
  - stop: 2
    expect: {callbacks: {changes: [quorum], only: [quorum]}}
  - getquorate: {node: 1, client: none}
    expect: {reply: {quorate: false}}
