scenario: flags-on-both-sides-of-a-partition
description: During a partition, each tracker sees only its own side, whatever its flags. The minority is notified that it lost quorum, the majority that it stays quorate.
tags: [flags, partition, changes, undecided]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: major, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: major_too, context: 2, flags: [CURRENT, CHANGES]}
  - trackstart: {node: 4, client: minor, context: 3, flags: [CHANGES]}
  - trackstart: {node: 5, client: minor_too, context: 4, flags: [CURRENT, CHANGES_ONLY]}
  - trackstart: {node: 5, client: once, context: 5, flags: [CURRENT]}
  - partition: [[1, 2, 3], [4, 5]]
    expect:
      split_brain: false
      callbacks:
        major:
          - nodelist: {context: 1, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: &seen_in_1 {1: member, 2: member, 3: member, 4: dead, 5: dead}}
        major_too:
          - nodelist: {context: 2, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 2, quorate: true, nodes: *seen_in_1}
        minor:
          - nodelist: {context: 3, ring: {nodeid: 4}, members: [4, 5]}
          - quorum: {context: 3, quorate: false, nodes: &seen_in_4 {1: dead, 2: dead, 3: dead, 4: member, 5: member}}
        minor_too:
          - nodelist: {context: 4, ring: {nodeid: 4}, members: [4, 5]}
          - quorum: {context: 4, quorate: false, nodes: *seen_in_4}
        once: []
  - name: expected votes are changed on one side, and reported only there
    setexpected: {node: 2, client: admin, votes: 3}
    expect:
      callbacks:
        major: [expected_votes: {context: 1, expected_votes: 3}]
        major_too: [expected_votes: {context: 2, expected_votes: 3}]
        minor: []
        minor_too: []
        once: []
  - name: the merged total of 5 votes exceeds 3; each node that raises expected votes reports it
    heal: all
    expect:
      quorate: {1: true, 3: true, 4: true, 5: true}
      info: {1: {node_expected_votes: 5, quorum: 3}, 5: {node_expected_votes: 5, quorum: 3}}
      callbacks_last: {major: [nodelist: {context: 1, ring: {nodeid: 1}, members: [1, 2, 3, 4, 5]}]}
      callbacks_include:
        major:
          - expected_votes: {context: 1, expected_votes: 5}
          - quorum: {context: 1, quorate: true}
        major_too:
          - nodelist: {context: 2, members: [1, 2, 3, 4, 5]}
          - quorum: {context: 2, quorate: true}
        minor:
          - nodelist: {context: 3, members: [1, 2, 3, 4, 5]}
          - quorum: {context: 3, quorate: true, nodes: {1: member, 2: member, 3: member, 4: member, 5: member}}
        minor_too:
          - nodelist: {context: 4, members: [1, 2, 3, 4, 5]}
          - quorum: {context: 4, quorate: true}
