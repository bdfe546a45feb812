# votequorum(5), allow_downscale: the example use case, with the numbers of the
# manual. allow_downscale switches expected_votes_tracking on, whose quirk
# tracking-eats-expected makes a daemon ignore the configured 3 at its first start,
# so the example holds only with that quirk off. There is no nodelist, because ten nodes are
# added later.
scenario: feature-allow-downscale-story
description: The allow_downscale example of votequorum(5). Three nodes grow to thirteen, and clean shutdowns bring expected votes back to three. Quorum never drops below the configured minimum.
tags: [features, allow-downscale, manual, setting]
cluster:
  nodes: 13
  nodelist: false
  quorum: {expected_votes: 3, allow_downscale: 1}
  quirks: {tracking-eats-expected: false}
steps:
  - name: 2) and 3) three expected, three running
    start: [1, 2, 3]
    expect:
      quorate: {1: true, 2: true, 3: true}
      info: {1: {highest_expected: 3, total_votes: 3, quorum: 2, flags: [ALLOW_DOWNSCALE, QUORATE]}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - name: 4) ten more; 5) expected_votes is set to 13 automatically
    start: [4..13]
    expect:
      quorate: {all: true}
      info: {1: {highest_expected: 13, total_votes: 13, quorum: 7}, 13: {highest_expected: 13, quorum: 7}}
      callbacks_include: {one: [expected_votes: {expected_votes: 4}, expected_votes: {expected_votes: 13}]}
  - name: 8) clean shutdowns
    stop: 13
    expect:
      quorate: {1: true, 12: true}
      info: {1: {highest_expected: 12, total_votes: 12, quorum: 7}}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - stop: [12, 11, 10, 9, 8]
    expect: {quorate: {1: true}, info: {1: {highest_expected: 7, total_votes: 7, quorum: 4}}}
  - stop: [7, 6, 5]
    expect: {quorate: {1: true}, info: {1: {highest_expected: 4, total_votes: 4, quorum: 3}}}
  - name: three again
    stop: 4
    expect: {quorate: {1: true, 2: true, 3: true}, info: {1: {highest_expected: 3, total_votes: 3, quorum: 2}}}
  - name: quorum does not go below what 3 expected votes need
    stop: 3
    expect: {quorate: {1: true, 2: true}, info: {1: {total_votes: 2, quorum: 2}}}
  - stop: 2
    expect: {quorate: {1: false}, info: {1: {total_votes: 1, quorum: 2}}}
---
# Recordings downscale-crash, downscale-split: only a clean stop counts.
scenario: feature-allow-downscale-not-for-crashes
description: With allow_downscale, a node that crashes or is isolated lowers neither expected votes nor quorum, because it may still be running in another partition.
tags: [features, allow-downscale, setting]
cluster:
  nodes: 5
  quorum: {allow_downscale: 1, expected_votes: 3}
  quirks: {tracking-eats-expected: false}
steps:
  - start: all
    expect: {info: {1: {highest_expected: 5, total_votes: 5, quorum: 3}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - crash: 5
    expect:
      quorate: {1: true}
      info: {1: {highest_expected: 5, total_votes: 4, quorum: 3}}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - partition: [[1, 2, 3], [4]]
    expect:
      quorate: {1: true, 4: false}
      info: {1: {highest_expected: 5, total_votes: 3, quorum: 3}, 4: {highest_expected: 5, quorum: 3}}
  - name: a clean stop does lower them, in this partition
    stop: 3
    expect:
      quorate: {1: true, 2: true}
      info: {1: {highest_expected: 2, total_votes: 2, quorum: 2}}
---
# Recording downscale-5: with the quirk, and no expected_votes, the nodelist is the
# minimum. The leave message is delivered before the ring changes, so quorum
# may be lost without a new ring, in a callback that lists the node as leaving.
scenario: feature-allow-downscale-tells-who-is-leaving
description: With allow_downscale, a node announces that it is leaving. If that loses quorum, trackers see the node in state leaving just before the new ring forms.
tags: [features, allow-downscale, leaving]
cluster:
  nodes: 5
  quorum: {allow_downscale: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - stop: 5
    expect:
      info: {1: [{highest_expected: 4, total_votes: 4, quorum: 3}, {of: 5, node_state: dead, node_expected_votes: 5}]}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - stop: 4
    expect:
      info: {1: {highest_expected: 3, total_votes: 3, quorum: 3}}
      callbacks: {one: [nodelist, quorum: {quorate: true}]}
  - stop: 3
    expect:
      quorate: {1: false, 2: false}
      info: {1: {highest_expected: 2, total_votes: 2, quorum: 3}}
      callbacks:
        one:
          - quorum: {quorate: false, nodes: {1: member, 2: member, 3: leaving, 4: dead, 5: dead}}
          - nodelist: {members: [1, 2]}
          - quorum: {quorate: false, nodes: {1: member, 2: member, 3: dead, 4: dead, 5: dead}}
---
# Recordings downscale-setexpected*. The tracked value keeps expected votes at 6
# regardless; the administrator's 4 sets the floor for quorum.
scenario: feature-allow-downscale-minimum-follows-setexpected
description: setexpected changes the minimum to which allow_downscale can lower quorum, so a cluster in which some nodes never started can be scaled down further.
tags: [features, allow-downscale, setexpected]
cluster:
  nodes: 6
  quorum: {allow_downscale: 1}
steps:
  - start: [1, 2, 3, 4]
    expect: {quorate: {1: true, 4: true}, info: {1: {highest_expected: 6, total_votes: 4, quorum: 4}}}
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - setexpected: {node: 2, client: admin, votes: 4}
    expect:
      reply: OK
      info: {1: {node_expected_votes: 6, quorum: 4}}
      callbacks: {one: [expected_votes: {expected_votes: 4}]}
  - name: quorum for 4 is 3; for 6 it would be 4, and the three nodes would be inquorate
    stop: 4
    expect:
      quorate: {1: true, 2: true, 3: true}
      info: {1: {highest_expected: 3, total_votes: 3, quorum: 3}}
      callbacks: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}
