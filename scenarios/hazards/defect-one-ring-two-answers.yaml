scenario: defect-restarted-node-is-quorate-alone
description: Confirmed on real daemons (3.1.7). An administrator raises expected votes to 5, two of three nodes crash, and one restarts with the configured 3. On the same ring, the old node stays inquorate (2 of 5) and the new one quorate (2 of 3). No known hazard covers this; it violates I2.
tags: [defect, I2, setexpected, unchecked-callbacks, undecided]
cluster: {nodes: 3}
choices: {} # in other orders, the old node adopts the lower value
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
  - name: the third node joins, which resolves it
    start: 3
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 3, quorum: 2}, 2: {node_expected_votes: 3, quorum: 2}}}
---
scenario: defect-votes-raised-and-one-returns
description: The same defect through setvotes (also confirmed). Expected votes rise with a node's votes, and the node that restarts does not learn the new value.
tags: [defect, I2, setvotes]
cluster: {nodes: 3}
choices: {} # in other orders, the old node adopts the lower value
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
description: Members with different expected votes lose quorum in one sync. The one that receives the other's message last adopts the lower value and is the only quorate node (like sync-order-stop-middle, but without tracking).
tags: [defect, I2, setexpected]
cluster: {nodes: 3}
choices: {} # the order of the messages decides which node is quorate
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES], context: 1}
  - setexpected: {node: 2, client: op, votes: 5}
  - crash: 1
  - start: 1
    expect: {quorate: {all: true}, info: {2: {node_expected_votes: 5, quorum: 3}, 1: {node_expected_votes: 3, quorum: 2}}}
  - stop: 3
    expect: {quorate: {2: true, 1: false}, members: {1: [1, 2], 2: [1, 2]}}
