scenario: defect-restarted-node-is-quorate-alone
description: Confirmed on real daemons (3.1.7) - an administrator raises expected votes to 5, two of three nodes are lost, one comes back with its file's 3; on one ring the old node is not quorate (2 of 5) and the new one is (2 of 3), and so they stay. Nobody's hazard, a breach of I2.
tags: [defect, I2, setexpected, unchecked-callbacks]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - setexpected: {node: 1, client: op, votes: 5}
    expect: {reply: OK, callbacks: {a: [{expected_votes: {context: 1, expected_votes: 5}}]}}
  - crash: [2, 3]
  - start: 2
    expect:
      members: {1: [1, 2], 2: [1, 2]}
      quorate: {1: false, 2: true}
      info:
        1: {node_expected_votes: 5, highest_expected: 5, total_votes: 2, quorum: 3, flags: []}
        2: {node_expected_votes: 3, highest_expected: 3, total_votes: 2, quorum: 2, flags: [QUORATE]}
      callbacks: {a: [{nodelist: {context: 1, members: [1, 2]}}, {quorum: {context: 1, quorate: false, nodes: [[2, member], [3, dead], [1, member]]}}]}
  - wait: 1m
    expect: {quorate: {1: false, 2: true}}
  - name: the third node's coming ends it
    start: 3
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 3, quorum: 2}, 2: {node_expected_votes: 3, quorum: 2}}}
---
scenario: defect-votes-raised-and-one-returns
description: The same by setvotes (confirmed as well) - expected votes rose with a node's votes, and the member that restarts does not know of it.
tags: [defect, I2, setvotes]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - setvotes: {node: 1, client: op, of: 3, votes: 3}
    expect: {reply: OK, info: {1: {node_expected_votes: 5, total_votes: 5, quorum: 3}}}
  - crash: [2, 3]
  - start: 2
    expect:
      quorate: {1: false, 2: true}
      info: {1: {node_expected_votes: 5, total_votes: 2, quorum: 3}, 2: {node_expected_votes: 3, total_votes: 2, quorum: 2}}
---
scenario: defect-members-adopt-each-others-expectation
description: Members whose expected votes differ lose quorum in one sync; the one that hears the other's message last takes its smaller number and is quorate alone (like sync-order-stop-middle, but without tracking).
tags: [defect, I2, setexpected]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - setexpected: {node: 2, client: op, votes: 5}
  - crash: 1
  - start: 1
    expect: {quorate: {all: true}, info: {2: {node_expected_votes: 5, quorum: 3}, 1: {node_expected_votes: 3, quorum: 2}}}
  - stop: 3
    expect: {quorate: {2: true, 1: false}, members: {1: [1, 2], 2: [1, 2]}}
