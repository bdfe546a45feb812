# All quirks at once, on and off: the same cluster as the daemon runs it and as the
# manual describes it.
scenario: profile-daemon
description: A short run as the real daemon behaves, with an unsorted node list, repeated callbacks and a snapshot for a rejected trackstart.
tags: [features, quirk, profile, setting]
cluster:
  nodes: 3
  quorum: {expected_votes: 2, expected_votes_tracking: 1}
steps:
  - name: the configured 2 is ignored
    start: [2, 3]
    expect: {quorate: {2: true, 3: true}, info: {3: {highest_expected: 3, total_votes: 2, quorum: 2}}}
  - trackstart: {node: 2, client: two, context: 1, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {two: [nodelist, quorum: {nodes: [[3, member], [2, member]]}]}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CURRENT]}
    expect: {reply: EXIST, callbacks: {two: [nodelist: {context: 2}, quorum: {context: 2, nodes: [[3, member], [2, member]]}]}}
  - start: 1
    expect:
      callbacks_last: {two: [nodelist: {context: 1, members: [1, 2, 3]}, quorum: {context: 1, quorate: true, nodes: [[1, member], [3, member], [2, member]]}]}
---
scenario: profile-documented
description: The same cluster as the manual describes it, with expected_votes as configured, no repeated callbacks and a sorted node list.
tags: [features, quirk, profile, manual, setting]
cluster:
  nodes: 3
  quorum: {expected_votes: 2, expected_votes_tracking: 1}
  profile: documented
choices: {} # only the exact callbacks of one join show that none is repeated
steps:
  - start: [2, 3]
    expect: {quorate: {2: true, 3: true}, info: {3: {highest_expected: 2, total_votes: 2, quorum: 2}}}
  - trackstart: {node: 2, client: two, context: 1, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {two: [nodelist, quorum: {nodes: [[2, member], [3, member]]}]}}
  - trackstart: {node: 2, client: two, context: 2, flags: [CURRENT]}
    expect: {reply: EXIST, callbacks: {two: []}}
  - name: no repeats, and a sorted node list
    start: 1
    expect:
      callbacks:
        two:
          - nodelist: {context: 1}
          - expected_votes: {context: 1, expected_votes: 3}
          - quorum: {context: 1, quorate: true, nodes: [[1, member], [2, member], [3, member]]}
---
scenario: profile-documented-but-one
description: Single quirks may be switched back on in the documented profile, to see the effect of one alone.
tags: [features, quirk, profile]
cluster:
  nodes: 3
  profile: documented
  quirks: {record-order: true}
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES]}
    expect: {reply: OK, callbacks: {one: [nodelist, quorum: {nodes: [[2, member], [3, member], [1, member]]}]}}
  - trackstart: {node: 1, client: one, context: 2, flags: [CHANGES]}
    expect: {reply: EXIST, callbacks: {one: []}}
