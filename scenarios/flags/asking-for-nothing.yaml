# flags without CURRENT, CHANGES and CHANGES_ONLY: trackstart returns CS_OK and does nothing.
scenario: flags-asking-for-nothing
description: A trackstart without CURRENT, CHANGES or CHANGES_ONLY returns CS_OK but neither sends a snapshot nor starts tracking. A program that passes 0 or an undefined bit waits forever.
tags: [flags, trackstart]
matrix:
  # nothing; the first unknown bit; the highest; all bits but the three known ones
  flags: [0, 8, 0x80000000, 0xfffffff8]
cluster:
  nodes: 3
steps:
  - start: [1, 2]
  # Client b shows that there were changes to report.
  - trackstart: {node: 1, client: b, context: 2, flags: [CHANGES_ONLY]}
  - name: CS_OK, and no callback
    trackstart: {node: 1, client: a, context: 1, flags: "${flags}"}
    expect:
      reply: OK
      callbacks: {a: []}
  - start: 3
    expect:
      callbacks: {a: []}
      callbacks_include: {b: [nodelist: {members: [1, 2, 3]}, quorum]}
  - stop: 3
    expect:
      callbacks: {a: [], b: [nodelist, quorum]}
  - name: expected votes change
    setexpected: {node: 2, client: admin, votes: 3}
    expect:
      callbacks: {a: [], b: [expected_votes: {expected_votes: 3}]}
  - partition: [[1], [2, 3]]
    expect:
      quorate: {1: false, 2: false}
      callbacks: {a: [], b: [nodelist, quorum: {quorate: false}]}
  - heal: all
    expect:
      callbacks: {a: []}
      callbacks_include: {b: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
  - name: it was never a tracker
    trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
  - name: so a valid trackstart is not rejected as a duplicate
    trackstart: {node: 1, client: a, context: 3, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {a: []}}
  - crash: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 3, members: [1]}
          - quorum: {context: 3, quorate: false, nodes: {1: member, 2: dead, 3: dead}}
