scenario: hazard-h10-stored-value
description: expected_votes_tracking stores more votes than the remaining cluster can ever have, so a majority of the configured votes is inquorate after a restart (quirk Q3 off, as documented).
tags: [hazard, H10, expected_votes_tracking]
cluster: {nodes: 3, quorum: {expected_votes_tracking: 1}, quirks: {tracking-not-stored: false}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - name: the votes are raised temporarily
    setvotes: {node: 1, client: op, of: 3, votes: 5}
    expect: {reply: OK, info: {1: {node_expected_votes: 7, total_votes: 7, quorum: 4}}}
  - crash: [1, 2, 3]
  - start: all
    expect: {quorate: {all: false}, info: {1: {node_expected_votes: 7, total_votes: 3, quorum: 4}}}
---
scenario: hazard-h10-not-with-the-daemon
description: The daemon fails to store the highest expected votes (quirk Q3), so after a restart the configured votes are expected.
tags: [H10, expected_votes_tracking, quirk]
cluster: {nodes: 3, quorum: {expected_votes_tracking: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - setvotes: {node: 1, client: op, of: 3, votes: 5}
  - crash: [1, 2, 3]
  - start: all
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2}}}
