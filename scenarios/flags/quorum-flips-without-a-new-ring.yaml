# Quorum callbacks without a preceding nodelist callback. A program that waits for a nodelist first
# misses them.
scenario: flags-quorum-flips-by-reload
description: A reload that raises or lowers expected votes flips quorum with no change of members, and every tracker gets a quorum callback without a nodelist.
tags: [flags, changes, reload, quorum-flip]
matrix:
  flags: [2, 4, 7]
cluster:
  nodes: 3
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, context: 1, flags: "${flags}"}
    expect: {reply: OK}
  - trackstart: {node: 2, client: c, context: 3, flags: [CURRENT]}
  # Each of two nodes multicasts the new value, so expected_votes comes twice;
  # the first message arrives early enough to change the other node's quorum state
  # (recordings reload-raises-expected-loses-quorum, reload-expected-inquorate).
  - name: 2 of 5 are too few
    reload: {quorum: {expected_votes: 5}}
    expect:
      quorate: {1: false, 2: false}
      info: {1: {node_expected_votes: 5, total_votes: 2, quorum: 3}}
      callbacks:
        a:
          - quorum: {context: 1, quorate: false, nodes: {1: member, 2: member}}
          - expected_votes: {context: 1, expected_votes: 5}
          - expected_votes: {context: 1, expected_votes: 5}
        c: []
  - name: 2 of 3 are enough
    reload: {quorum: {expected_votes: 3}}
    expect:
      quorate: {1: true, 2: true}
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2}}
      callbacks:
        a:
          - expected_votes: {context: 1, expected_votes: 3}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member}}
          - expected_votes: {context: 1, expected_votes: 3}
        c: []
---
scenario: flags-quorum-flips-by-cancel-wait-for-all
description: Cancelling wait_for_all on one node makes its whole partition quorate at once. Trackers on other nodes get only a quorum callback.
tags: [flags, changes, wait-for-all, quorum-flip]
matrix:
  flags: [2, 4, 7]
cluster:
  nodes: 3
  quorum: {wait_for_all: 1}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 2, client: a, context: 1, flags: "${flags}"}
    expect: {reply: OK}
  - cancel_wait_for_all: 1
    expect:
      quorate: {1: true, 2: true}
      callbacks:
        a: [quorum: {context: 1, quorate: true, nodes: {1: member, 2: member}}]
  - name: a second cancel has no effect and triggers no callback
    cancel_wait_for_all: 2
    expect:
      quorate: {1: true, 2: true}
      callbacks: {a: []}
---
scenario: flags-quorum-flips-by-setvotes
description: Giving a member more votes makes an inquorate partition quorate without a new ring. Trackers get the expected_votes callback first, then the quorum callback.
tags: [flags, changes, setvotes, quorum-flip]
matrix:
  flags: [2, 4, 7]
cluster:
  nodes: 5
steps:
  - start: [1, 2]
  - trackstart: {node: 2, client: a, context: 1, flags: "${flags}"}
    expect: {reply: OK}
  - name: rejected, because the total votes would be below quorum
    setvotes: {node: 1, client: admin, votes: 0}
    expect:
      reply: INVALID_PARAM
      callbacks: {a: []}
  - name: 5 and 1 are 6 votes, more than the 5 expected (recording setvotes-inquorate-zero)
    setvotes: {node: 1, client: admin, votes: 5}
    expect:
      reply: OK
      quorate: {1: true, 2: true}
      info: {1: {node_votes: 5, node_expected_votes: 6, total_votes: 6, quorum: 4}}
      callbacks:
        a:
          - expected_votes: {context: 1, expected_votes: 6}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member}}
