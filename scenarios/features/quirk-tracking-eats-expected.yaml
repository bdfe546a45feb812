# Q11 alone; the full example is in expected-votes-tracking.yaml.
scenario: quirk-tracking-eats-expected
description: With expected_votes_tracking the configured expected_votes is ignored, because the missing file counts as a value, and the nodelist's sum is expected instead.
tags: [features, quirk, expected-votes-tracking, tracking-eats-expected]
matrix:
  configured: [2, 7, 100] # below and above the nodelist's 4
cluster:
  nodes: 4
  quorum: {expected_votes: "${configured}", expected_votes_tracking: 1}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}, info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: 3
    expect: {quorate: {1: true, 3: true}, callbacks_include: {one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]}}
---
scenario: quirk-tracking-eats-expected-off
description: Without the quirk, the configured expected_votes applies unless a larger value was seen before.
tags: [features, quirk, expected-votes-tracking, tracking-eats-expected, setting]
cluster:
  nodes: 4
  quorum: {expected_votes: 7, expected_votes_tracking: 1}
  quirks: {tracking-eats-expected: false}
steps:
  - start: [1, 2, 3]
    expect: {quorate: {1: false, 3: false}, info: {1: {highest_expected: 7, total_votes: 3, quorum: 4}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: 4
    expect: {quorate: {all: true}, callbacks_include: {one: [nodelist: {members: [1, 2, 3, 4]}, quorum: {quorate: true}]}}
---
scenario: quirk-tracking-eats-expected-off-without-a-value
description: Without the quirk and without a configured value, the nodelist's sum is expected until a larger value is seen.
tags: [features, quirk, expected-votes-tracking, tracking-eats-expected]
cluster:
  nodes: 4
  quorum: {expected_votes_tracking: 1}
  quirks: {tracking-eats-expected: false, tracking-not-stored: false}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false}, info: {1: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: [3, 4]
    expect: {quorate: {all: true}}
  - setvotes: {node: 1, client: op, votes: 3}
    expect: {reply: OK, info: {1: {highest_expected: 6, quorum: 4}}}
  - name: six votes were seen, so the restarted node expects six
    crash: 4
  - start: 4
    expect: {info: {4: {highest_expected: 6, quorum: 4}}}
