# The snapshot shows the state at the time of the call: no earlier change is reported
# again, and no later change is missed.
scenario: flags-before-and-after-the-change
description: A tracker is notified of every change after its trackstart and of none before, whether it starts on a lone node, in a full cluster or after a failure.
tags: [flags, trackstart, snapshot]
cluster:
  nodes: 3
steps:
  - start: 1
  - name: alone, not quorate, and the other nodes not known yet
    trackstart: {node: 1, client: early, context: 1, flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        early:
          - nodelist: {context: 1, ring: {nodeid: 1}, members: [1]}
          - quorum: {context: 1, quorate: false, nodes: {1: member}}
  - start: 2
    expect:
      callbacks_last:
        early:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member}}
  - start: 3
    expect: {callbacks_include: {early: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - crash: 2
    expect: {callbacks: {early: [nodelist: {members: [1, 3]}, quorum: {quorate: true}]}}
  - name: a new tracker sees the dead node, because node records are never deleted
    trackstart: {node: 3, client: late, context: 2, flags: [CHANGES]}
    expect:
      reply: OK
      callbacks:
        early: []
        late:
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1, 3]}
          - quorum: {context: 2, quorate: true, nodes: {1: member, 2: dead, 3: member}}
  - trackstart: {node: 3, client: later, context: 3, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {early: [], late: [], later: []}}
  - start: 2
    expect:
      callbacks_last:
        early: [nodelist: {context: 1, members: [1, 2, 3]}, quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: member}}]
        late: [nodelist: {context: 2, members: [1, 2, 3]}, quorum: {context: 2, quorate: true, nodes: {1: member, 2: member, 3: member}}]
        later: [nodelist: {context: 3, members: [1, 2, 3]}, quorum: {context: 3, quorate: true, nodes: {1: member, 2: member, 3: member}}]
  - name: a freshly booted node has no record of nodes that left earlier
    stop: [1, 2]
    expect: {quorate: {3: false}}
  - crash: 3
  - start: 2
  - trackstart: {node: 2, client: fresh, context: 4, flags: [CURRENT]}
    expect:
      reply: OK
      callbacks:
        fresh:
          - nodelist: {context: 4, ring: {nodeid: 2}, members: [2]}
          - quorum: {context: 4, quorate: false, nodes: {2: member}}
