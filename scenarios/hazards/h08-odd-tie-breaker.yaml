scenario: hazard-h08-odd-tie-breaker
description: With an odd number of votes and no wait_for_all, auto_tie_breaker is disabled, which only the log reports. The partition that relies on it loses quorum.
tags: [H8, auto_tie_breaker, setting]
cluster: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}, {nodeid: 3}, {nodeid: 4}], quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
    expect: {info: {1: {flags: [QUORATE], node_expected_votes: 5, quorum: 3}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - partition: [[1], [2, 3, 4]]
    expect: {quorate: {1: false, 2: true}, callbacks: {a: [{nodelist: {members: [1]}}, {quorum: {quorate: false}}]}}
