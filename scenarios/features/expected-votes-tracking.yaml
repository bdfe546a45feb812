# votequorum(5), expected_votes_tracking: what the manual promises, and what the
# daemon does (quirks tracking-not-stored and tracking-eats-expected), side by side:
# some nodes of a cluster that has grown restart in a separate partition.
scenario: feature-expected-votes-tracking-as-documented
description: As documented, the highest expected votes ever seen survive a restart. Two of four nodes that restart in their own partition are therefore inquorate, despite the configured 2.
tags: [features, expected-votes-tracking, manual, setting]
cluster:
  nodes: 4
  nodelist: false
  quorum: {expected_votes: 2, expected_votes_tracking: 1}
  profile: documented
steps:
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 2, quorum: 2}}}
  - start: [3, 4]
    expect: {quorate: {all: true}, info: {1: {highest_expected: 4, quorum: 3}}}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: false}}
  - crash: [1, 2]
  - name: a group of nodes becomes detached, and restarts
    start: [1, 2]
    expect:
      quorate: {1: false, 2: false}
      info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}, 2: {highest_expected: 4, quorum: 3}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
    expect: {callbacks: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: false}]}}
  - name: with the file deleted, only the configured value remains
    crash: {nodes: [1, 2], wipe: true}
  - start: [1, 2]
    expect:
      quorate: {1: true, 2: true}
      info: {1: {highest_expected: 2, total_votes: 2, quorum: 2}}
---
scenario: feature-expected-votes-tracking-as-it-is
description: The real daemon never updates its file, so the highest expected votes are forgotten on restart. With a nodelist, the configured expected votes are ignored too.
tags: [features, expected-votes-tracking, quirk, setting]
cluster:
  nodes: 4
  quorum: {expected_votes: 2, expected_votes_tracking: 1}
steps:
  - name: the missing file reads as 0 and overrides the configured 2, so the nodelist's 4 are expected
    start: [1, 2]
    expect: {quorate: {1: false, 2: false}, info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - start: [3, 4]
    expect: {quorate: {all: true}, info: {1: {highest_expected: 4, quorum: 3}}}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: 6 expected votes, the highest ever seen
    setexpected: {node: 1, client: admin, votes: 6}
    expect:
      reply: OK
      info: {1: {highest_expected: 6, quorum: 4}}
      callbacks: {three: [expected_votes: {expected_votes: 6}]}
  - crash: [1, 2, 3, 4]
  - name: as documented it would be 6 and quorum 4
    start: all
    expect: {quorate: {all: true}, info: {1: {highest_expected: 4, total_votes: 4, quorum: 3}}}
---
scenario: feature-expected-votes-tracking-as-it-should-be
description: With a working file, expected votes raised by an administrator survive a restart of all nodes.
tags: [features, expected-votes-tracking, quirk, setting]
cluster:
  nodes: 4
  quorum: {expected_votes: 2, expected_votes_tracking: 1}
  quirks: {tracking-not-stored: false, tracking-eats-expected: false}
steps:
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}, info: {1: {highest_expected: 2, quorum: 2}}}
  - start: [3, 4]
    expect: {quorate: {all: true}, info: {1: {highest_expected: 4, quorum: 3}}}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - setexpected: {node: 1, client: admin, votes: 6}
    expect:
      reply: OK
      info: {1: {highest_expected: 6, quorum: 4}}
      callbacks: {three: [expected_votes: {expected_votes: 6}]}
  - name: lowered in memory, but "the stored value will still be the highest value seen"
    setexpected: {node: 1, client: admin, votes: 4}
    expect: {reply: OK}
  - crash: [1, 2, 3, 4]
  - start: all
    expect: {quorate: {all: true}, info: {1: {highest_expected: 6, total_votes: 4, quorum: 4}, 4: {highest_expected: 6, quorum: 4}}}
---
scenario: tracking-without-configured-expected-votes
description: If the stored value is honoured and expected_votes is not set, the nodelist's votes apply when they exceed the stored value.
tags: [features, expected-votes-tracking, quirk]
cluster: {nodes: 2, quorum: {expected_votes_tracking: 1}, quirks: {tracking-not-stored: false, tracking-eats-expected: false}}
steps:
  - start: all
    expect: {info: {1: {node_expected_votes: 2}}}
  - crash: [1, 2]
  - reload: {nodes: 4}
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {quorate: {1: false}, info: {1: {node_expected_votes: 4, quorum: 3}}, callbacks_include: {a: [quorum: {quorate: false}]}}
