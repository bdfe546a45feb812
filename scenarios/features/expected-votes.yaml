# votequorum(5), OVERVIEW: the two ways to set expected votes.
scenario: feature-expected-votes-without-nodelist
description: The eight-node example of votequorum(5), configured by expected_votes alone, becomes quorate with the fifth node, because 5 is 50% of 8 votes + 1.
tags: [features, expected-votes, manual]
cluster:
  nodes: 8
  nodelist: false
  quorum: {expected_votes: 8}
steps:
  - start: [1, 2, 3, 4]
    expect:
      quorate: {1: false, 4: false}
      info: {1: {node_votes: 1, highest_expected: 8, total_votes: 4, quorum: 5, flags: []}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 5
    expect:
      quorate: {1: true, 5: true}
      info: {5: {total_votes: 5, quorum: 5, flags: [QUORATE]}}
      callbacks_include: {one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]}
  - start: [6, 7, 8]
    expect: {quorate: {all: true}, info: {8: {total_votes: 8, quorum: 5}}}
  - name: up to three may fail at once
    crash: [6, 7, 8]
    expect: {quorate: {1: true, 5: true}}
  - name: a fourth failure loses quorum
    crash: 5
    expect: {quorate: {1: false, 4: false}}
---
scenario: feature-expected-votes-from-the-nodelist
description: With a nodelist, expected votes are the sum of its votes. A cluster of any size is quorate when all nodes are present.
tags: [features, expected-votes, manual]
matrix:
  nodes: [1, 2, 3, 4, 5, 8, 9, 20]
cluster:
  nodes: "${nodes}"
steps:
  - start: {nodes: all, together: true}
    expect:
      quorate: {all: true}
      info: {1: {node_votes: 1, node_expected_votes: "${nodes}", highest_expected: "${nodes}", total_votes: "${nodes}", flags: [QUORATE]}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CURRENT]}
    expect: {reply: OK, callbacks: {one: [nodelist, quorum: {quorate: true}]}}
---
scenario: feature-expected-votes-overrides-the-nodelist
description: quorum.expected_votes overrides the nodelist's sum, here with 5 for three nodes, so all three are needed until an administrator sets it to 3.
tags: [features, expected-votes, setexpected, setting, unchecked-callbacks]
cluster:
  nodes: 3
  quorum: {expected_votes: 5}
steps:
  - start: all
    expect:
      quorate: {all: true}
      info: {1: {node_expected_votes: 5, highest_expected: 5, total_votes: 3, quorum: 3}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3]]
    expect:
      quorate: {all: false}
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}
  - heal: all
    expect: {quorate: {all: true}}
  - setexpected: {node: 1, client: admin, votes: 3}
    expect:
      reply: OK
      info: {1: {highest_expected: 3, quorum: 2}, 2: {highest_expected: 3, quorum: 2}, 3: {highest_expected: 3, quorum: 2}}
      callbacks: {one: [expected_votes: {expected_votes: 3}]}
  - crash: 3
    expect:
      quorate: {1: true, 2: true}
      callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
---
scenario: feature-expected-votes-are-a-minimum
description: Nodes that join beyond expected_votes raise both expected votes and quorum. Neither drops when they leave, so a cluster that has grown can lose quorum when it shrinks.
tags: [features, expected-votes, manual, setting]
cluster:
  nodes: 4
  quorum: {expected_votes: 2}
steps:
  - start: 1
    expect: {quorate: {1: false}, info: {1: {highest_expected: 2, quorum: 2}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - start: 2
    expect: {quorate: {all: true}, info: {1: {highest_expected: 2, quorum: 2}}}
  - start: 3
    expect:
      info: {1: {highest_expected: 3, total_votes: 3, quorum: 2}}
      callbacks_include: {one: [expected_votes: {expected_votes: 3}, quorum: {quorate: true}]}
      callbacks_last: {one: [nodelist: {members: [1, 2, 3]}, expected_votes: {expected_votes: 3}]}
  - start: 4
    expect: {quorate: {all: true}, info: {1: {highest_expected: 4, total_votes: 4, quorum: 3}, 4: {highest_expected: 4, quorum: 3}}}
  - partition: [[1, 2], [3, 4]]
    expect:
      quorate: {all: false}
      info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}
  - heal: all
    expect: {quorate: {all: true}}
  - stop: [3, 4]
    expect:
      quorate: {1: false, 2: false}
      info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}
---
# votequorum_setexpected(3): "it is not possible to set expected votes up so that it
# makes the cluster inquorate". Recordings setexpected-limits, setexpected-inquorate-high.
scenario: feature-expected-votes-have-limits
description: setexpected rejects a value below the current total votes, or one that would make a quorate cluster inquorate. A rejected call triggers no callback.
tags: [features, expected-votes, setexpected]
cluster:
  nodes: 5
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - name: below the current total of 2 votes
    setexpected: {node: 1, client: admin, votes: 1}
    expect: {reply: INVALID_PARAM, info: {1: {highest_expected: 5, quorum: 3}}, callbacks: {two: []}}
  - setexpected: {node: 1, client: admin, votes: 0}
    expect: {reply: INVALID_PARAM, callbacks: {two: []}}
  - name: an inquorate partition accepts any larger value
    setexpected: {node: 1, client: admin, votes: 100}
    expect:
      reply: OK
      info: {1: {highest_expected: 100, quorum: 51}, 2: {highest_expected: 100, quorum: 51}}
      callbacks: {two: [expected_votes: {expected_votes: 100}]}
  - name: the current total makes the partition quorate
    setexpected: {node: 1, client: admin, votes: 2}
    expect:
      reply: OK
      quorate: {1: true, 2: true}
      info: {2: {highest_expected: 2, quorum: 2}}
      callbacks: {two: [expected_votes: {expected_votes: 2}, quorum: {quorate: true}]}
  - name: 3 keeps quorum 2
    setexpected: {node: 1, client: admin, votes: 3}
    expect: {reply: OK, info: {2: {highest_expected: 3, quorum: 2}}, callbacks: {two: [expected_votes: {expected_votes: 3}]}}
  - name: 4 would need 3
    setexpected: {node: 2, client: admin2, votes: 4}
    expect: {reply: INVALID_PARAM, info: {1: {highest_expected: 3, quorum: 2}}, callbacks: {two: []}}
