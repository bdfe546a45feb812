# Q5. Recording lms-4-atb-highest: step 8.
scenario: quirk-lms-atb-lowest
description: The last_man_standing timer checks for the lowest id regardless of auto_tie_breaker_node, so a half that is quorate by the highest id never lowers its expected votes.
tags: [features, quirk, last-man-standing, auto-tie-breaker, lms-atb-lowest]
cluster:
  nodes: 4
  quorum: {last_man_standing: 1, auto_tie_breaker: 1, auto_tie_breaker_node: highest}
steps:
  - start: all
  - trackstart: {node: 4, client: four, flags: [CHANGES_ONLY]}
  - crash: [1, 2]
    expect: {quorate: {3: true, 4: true}, callbacks: {four: [nodelist: {members: [3, 4]}, quorum: {quorate: true}]}}
  - wait: 60s
    expect: {info: {4: {highest_expected: 4, total_votes: 2, quorum: 3}}}
  - name: so one more failure loses quorum
    crash: 3
    expect: {quorate: {4: false}, callbacks: {four: [nodelist: {members: [4]}, quorum: {quorate: false}]}}
---
scenario: quirk-lms-atb-lowest-off
description: Without the quirk the half that has the highest id lowers its expected votes after the window, and can lose one node more.
tags: [features, quirk, last-man-standing, auto-tie-breaker, lms-atb-lowest]
cluster:
  nodes: 4
  quorum: {last_man_standing: 1, auto_tie_breaker: 1, auto_tie_breaker_node: highest}
  quirks: {lms-atb-lowest: false}
steps:
  - start: all
  - trackstart: {node: 4, client: four, flags: [CHANGES_ONLY]}
  - crash: [1, 2]
    expect: {quorate: {3: true, 4: true}}
  - wait: 11s
    expect: {info: {4: {highest_expected: 2, total_votes: 2, quorum: 2}, 3: {highest_expected: 2, quorum: 2}}}
  - crash: 3
    expect: {quorate: {4: true}, callbacks: {four: [nodelist: {members: [4]}, quorum: {quorate: true}]}}
