# Every kind of change, reported to a tracker that got a snapshot first.
scenario: flags-changes
description: Any flags with CHANGES, or with both CURRENT and CHANGES_ONLY, deliver one snapshot and then every change. This is how a cluster manager subscribes.
tags: [flags, trackstart, changes, snapshot]
matrix:
  # CHANGES, with CURRENT, CURRENT + CHANGES_ONLY, CHANGES + CHANGES_ONLY, all three,
  # CHANGES with an unknown bit, all 32 bits
  flags: [2, 3, 5, 6, 7, 10, 0xffffffff]
cluster:
  nodes: 3
steps:
  - start: [1, 2]
  - name: one snapshot, whatever other flags are set
    trackstart: {node: 1, client: a, context: 42, flags: "${flags}"}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 42, ring: {nodeid: 1}, members: [1, 2]}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member}}
  - name: a node joins
    start: 3
    expect:
      callbacks_last:
        a:
          - nodelist: {context: 42, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: a node stops cleanly
    stop: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 42, ring: {nodeid: 1}, members: [1, 2]}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member, 3: dead}}
  - start: 3
    expect: {callbacks_include: {a: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - name: a node crashes, which looks the same to the tracker
    crash: 3
    expect:
      callbacks:
        a:
          - nodelist: {context: 42, members: [1, 2]}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member, 3: dead}}
  - start: 3
    expect: {callbacks_include: {a: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
  - name: the tracker's node is isolated
    partition: [[1], [2, 3]]
    expect:
      quorate: {1: false, 2: true, 3: true}
      callbacks:
        a:
          - nodelist: {context: 42, ring: {nodeid: 1}, members: [1]}
          - quorum: {context: 42, quorate: false, nodes: {1: member, 2: dead, 3: dead}}
  - heal: all
    expect:
      callbacks_last:
        a:
          - nodelist: {context: 42, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member, 3: member}}
  - name: expected votes 4, so quorum is 3 of 3; still quorate, so no quorum callback
    setexpected: {node: 2, client: admin, votes: 4}
    expect:
      callbacks:
        a: [expected_votes: {context: 42, expected_votes: 4}]
  - name: node 3 gets 3 votes; 5 are present, so 5 are expected
    setvotes: {node: 2, client: admin, of: 3, votes: 3}
    expect:
      info: {1: {node_expected_votes: 5, total_votes: 5, quorum: 3}}
      callbacks:
        a: [expected_votes: {context: 42, expected_votes: 5}]
  - name: back to 1 vote; expected votes are unchanged, so no callback
    setvotes: {node: 2, client: admin, of: 3, votes: 1}
    expect:
      info: {1: {node_expected_votes: 5, total_votes: 3, quorum: 3}}
      callbacks: {a: []}
  - name: 2 of 5 are too few
    crash: 3
    expect:
      quorate: {1: false, 2: false}
      callbacks:
        a:
          - nodelist: {context: 42, members: [1, 2]}
          - quorum: {context: 42, quorate: false, nodes: {1: member, 2: member, 3: dead}}
  - name: quorum is regained without a new ring, so no nodelist callback
    setexpected: {node: 2, client: admin, votes: 3}
    expect:
      quorate: {1: true, 2: true}
      callbacks:
        a:
          - expected_votes: {context: 42, expected_votes: 3}
          - quorum: {context: 42, quorate: true, nodes: {1: member, 2: member, 3: dead}}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
  - name: no callbacks after trackstop
    start: 3
    expect: {callbacks: {a: []}}
  - trackstop: {node: 1, client: a}
    expect: {reply: NOT_EXIST}
