# votequorum(5), wait_for_all: the example of eight nodes.
scenario: feature-wait-for-all
description: The wait_for_all example of votequorum(5). Eight nodes first become quorate when all eight are visible at the same time, and need only five from then on.
tags: [features, wait-for-all, manual]
cluster:
  nodes: 8
  quorum: {expected_votes: 8, wait_for_all: 1}
steps:
  - name: five would be enough without it
    start: [1, 2, 3, 4, 5]
    expect:
      quorate: {1: false, 5: false}
      info: {1: {total_votes: 5, quorum: 5, flags: [WAIT_FOR_ALL]}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: [6, 7]
    expect: {quorate: {1: false, 7: false}}
  - name: the last one
    start: 8
    expect:
      quorate: {all: true}
      info: {1: {total_votes: 8, quorum: 5, flags: [WAIT_FOR_ALL, QUORATE]}}
      callbacks_include: {one: [nodelist: {members: [1..8]}, quorum: {quorate: true}]}
  - crash: [6, 7, 8]
    expect:
      quorate: {1: true, 5: true}
      callbacks: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]}
  - name: a node that joins a quorate partition does not wait
    start: 6
    expect: {quorate: {1: true, 6: true}}
---
# Recordings wfa-inquorate-then-only-majority-returns, wfa-learned-from-quorate.
scenario: feature-wait-for-all-again-after-lost-quorum
description: Nodes that have lost quorum wait for all nodes again, so a majority that forms later stays inquorate until the last node joins.
tags: [features, wait-for-all]
cluster:
  nodes: 5
  quorum: {wait_for_all: 1}
steps:
  - start: all
    expect: {quorate: {all: true}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4], [5]]
    expect: {quorate: {all: false}}
  - name: four of five, but none is quorate, so all keep waiting
    partition: [[1, 2, 3, 4], [5]]
    expect:
      quorate: {all: false}
      info: {1: {total_votes: 4, quorum: 3, flags: [WAIT_FOR_ALL]}}
      callbacks_include: {one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: false}]}
  - heal: all
    expect:
      quorate: {all: true}
      callbacks_include: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]}
---
# Recording wfa-learned-from-quorate.
scenario: feature-wait-for-all-is-learned-from-the-quorate
description: A node that boots into a quorate cluster stops waiting at once, and so may later be part of a majority without the nodes that were down.
tags: [features, wait-for-all]
cluster:
  nodes: 5
  quorum: {wait_for_all: 1}
steps:
  - start: all
  - crash: [4, 5]
    expect: {quorate: {1: true, 2: true, 3: true}}
  - start: 4
    expect: {quorate: {1: true, 4: true}}
  - trackstart: {node: 4, client: four, context: 4, flags: [CHANGES_ONLY]}
  - name: 2, 3 and 4 are a majority; 4 has never seen node 5
    crash: 1
    expect:
      quorate: {2: true, 3: true, 4: true}
      callbacks: {four: [nodelist: {members: [2, 3, 4]}, quorum: {quorate: true}]}
  - crash: 2
    expect:
      quorate: {3: false, 4: false}
      callbacks: {four: [nodelist: {members: [3, 4]}, quorum: {quorate: false}]}
  - name: three nodes again, but those that lost quorum keep waiting
    start: 5
    expect:
      quorate: {3: false, 4: false, 5: false}
      info: {4: {total_votes: 3, quorum: 3, flags: [WAIT_FOR_ALL]}}
---
# corosync.conf(5), quorum.cancel_wait_for_all; recordings wfa-cancel-*.
scenario: feature-cancel-wait-for-all
description: Cancelling wait_for_all makes a majority partition quorate without the missing nodes, but not a minority. It reaches all members of the partition and no other node.
tags: [features, wait-for-all, cancel-wait-for-all, unchecked-callbacks]
cluster:
  nodes: 5
  quorum: {wait_for_all: 1}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - name: two of five stay inquorate
    cancel_wait_for_all: 1
    expect:
      quorate: {1: false, 2: false}
      callbacks: {one: []}
  - name: node 3 missed the cancel, and 1 and 2 are waiting again because they lacked quorum
    start: 3
    expect:
      quorate: {1: false, 2: false, 3: false}
      info: {1: {total_votes: 3, quorum: 3}}
  - name: now there is a majority; the cancel is issued on a node other than the tracker's
    cancel_wait_for_all: 3
    expect:
      quorate: {1: true, 2: true, 3: true}
      callbacks: {one: [quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}]}
  - name: WAIT_FOR_ALL stays on as a feature
    start: 4
    expect:
      quorate: {1: true, 4: true}
      info: {1: {flags: [WAIT_FOR_ALL, QUORATE]}}
---
scenario: cancel-leaves-expected-votes
description: Cancelling wait_for_all makes the nodes present quorate, and leaves expected votes unchanged.
tags: [features, wait_for_all]
cluster: {nodes: 5, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2, 3, 4]
    expect: {quorate: {1: false, 4: false}}
  - trackstart: {node: 2, client: a, flags: [CHANGES_ONLY], context: 1}
  - cancel_wait_for_all: 1
    expect:
      quorate: {1: true, 2: true, 3: true, 4: true}
      info: {2: [{node_expected_votes: 5, highest_expected: 5, quorum: 3}, {of: 3, node_expected_votes: 5}], 4: {node_expected_votes: 5}}
      callbacks: {a: [quorum: {quorate: true}]}
---
# Recordings wfa-cancel-after-*: the file is reread before the cancel message is sent.
scenario: cancel-comes-after-what-is-read-again
description: Cancelling wait_for_all first rereads the node's configuration, so values set at run time are discarded before they can make the partition quorate.
tags: [features, wait-for-all, cancel-wait-for-all, unchecked-callbacks]
cluster: {nodes: 4, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - name: with these votes 1 and 2 would have a majority
    setvotes: {node: 1, client: operator, votes: 2}
    expect: {info: {2: {total_votes: 3, quorum: 3, flags: [WAIT_FOR_ALL]}}}
  - name: the cancel discards the extra vote
    cancel_wait_for_all: 1
    expect:
      quorate: {1: false, 2: false}
      callbacks: {one: [], two: []}
      info: {2: {total_votes: 2, quorum: 3}}
  - start: 3
  - setexpected: {node: 2, client: operator, votes: 5}
  - name: the lower expected votes are reported before quorum
    cancel_wait_for_all: 1
    expect:
      quorate: {1: true, 2: true, 3: true}
      callbacks:
        one: [expected_votes: {expected_votes: 4}, quorum: {quorate: true}]
        two: [expected_votes: {expected_votes: 4}, quorum: {quorate: true}]
