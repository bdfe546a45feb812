# The eight combinations of the three flags, side by side on one daemon.
scenario: flags-all-eight-on-one-node
description: One daemon serves eight connections with all eight flag combinations, newest first. Each gets its own context and the callbacks that its flags request.
tags: [flags, trackstart, several-trackers]
cluster:
  nodes: 3
steps:
  - start: all
  # Node 2 knows 1, then 3, and lists itself last (quirk record-order).
  - trackstart: {node: 2, client: f0, context: 100, flags: []}
    expect: {reply: OK, callbacks: {f0: []}}
  - trackstart: {node: 2, client: f1, context: 101, flags: [CURRENT]}
    expect:
      reply: OK
      callbacks:
        f1:
          - nodelist: {context: 101, members: [1, 2, 3]}
          - quorum: {context: 101, quorate: true, nodes: [[1, member], [3, member], [2, member]]}
  - trackstart: {node: 2, client: f2, context: 102, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {f0: [], f1: [], f2: [nodelist: {context: 102}, quorum: {context: 102}]}}
  - trackstart: {node: 2, client: f3, context: 103, flags: [CURRENT, CHANGES]}
    expect: {reply: OK, callbacks: {f1: [], f2: [], f3: [nodelist: {context: 103}, quorum: {context: 103}]}}
  - trackstart: {node: 2, client: f4, context: 104, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {f2: [], f3: [], f4: []}}
  - trackstart: {node: 2, client: f5, context: 105, flags: [CURRENT, CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {f3: [], f4: [], f5: [nodelist: {context: 105}, quorum: {context: 105}]}}
  - trackstart: {node: 2, client: f6, context: 106, flags: [CHANGES, CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {f4: [], f5: [], f6: [nodelist: {context: 106}, quorum: {context: 106}]}}
  - trackstart: {node: 2, client: f7, context: 107, flags: [CURRENT, CHANGES, CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {f5: [], f6: [], f7: [nodelist: {context: 107}, quorum: {context: 107}]}}
  - name: the six trackers are notified of the crash
    crash: 1
    expect:
      callbacks:
        f0: []
        f1: []
        f2: [nodelist: {context: 102, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 102, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
        f3: [nodelist: {context: 103, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 103, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
        f4: [nodelist: {context: 104, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 104, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
        f5: [nodelist: {context: 105, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 105, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
        f6: [nodelist: {context: 106, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 106, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
        f7: [nodelist: {context: 107, ring: {nodeid: 2}, members: [2, 3]}, quorum: {context: 107, quorate: true, nodes: [[1, dead], [3, member], [2, member]]}]
  - name: and of the change in expected votes
    setexpected: {node: 3, client: admin, votes: 2}
    expect:
      callbacks:
        f0: []
        f1: []
        f2: [expected_votes: {context: 102, expected_votes: 2}]
        f3: [expected_votes: {context: 103, expected_votes: 2}]
        f4: [expected_votes: {context: 104, expected_votes: 2}]
        f5: [expected_votes: {context: 105, expected_votes: 2}]
        f6: [expected_votes: {context: 106, expected_votes: 2}]
        f7: [expected_votes: {context: 107, expected_votes: 2}]
  - trackstop: {node: 2, client: f0}
    expect: {reply: NOT_EXIST}
  - trackstop: {node: 2, client: f1}
    expect: {reply: NOT_EXIST}
  - trackstop: {node: 2, client: f2}
    expect: {reply: OK}
  - trackstop: {node: 2, client: f5}
    expect: {reply: OK}
  - name: stopping two trackers does not affect the others
    stop: 3
    expect:
      callbacks:
        f2: []
        f3: [nodelist: {context: 103}, quorum: {context: 103, quorate: false}]
        f4: [nodelist: {context: 104}, quorum: {context: 104, quorate: false}]
        f5: []
        f6: [nodelist: {context: 106}, quorum: {context: 106, quorate: false}]
        f7: [nodelist: {context: 107}, quorum: {context: 107, quorate: false}]
