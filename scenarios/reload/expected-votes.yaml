scenario: reload-expected-votes
description: Reloading a larger quorum.expected_votes can lose quorum without any node leaving, and trackers are notified. A smaller value restores it (recording reload-expected-up).
tags: [reload]
cluster: {nodes: 3, quorum: {expected_votes: 3}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {expected_votes: 5}}
    expect:
      quorate: {all: true}
      info: {1: {node_expected_votes: 5, total_votes: 3, quorum: 3}, 3: {node_expected_votes: 5, quorum: 3}}
      callbacks_include: {a: [{expected_votes: {context: 1, expected_votes: 5}}]}
  - name: 4 of 6 are needed
    reload: {quorum: {expected_votes: 6}}
    expect:
      quorate: {all: false}
      info: {1: {node_expected_votes: 6, quorum: 4}, 2: {node_expected_votes: 6, quorum: 4}}
      callbacks_include: {a: [{quorum: {context: 1, quorate: false, nodes: [[2, member], [3, member], [1, member]]}}, {expected_votes: {expected_votes: 6}}]}
  - reload: {quorum: {expected_votes: 3}}
    expect:
      quorate: {all: true}
      info: {1: {node_expected_votes: 3, quorum: 2}}
      callbacks_include: {a: [{expected_votes: {expected_votes: 3}}, {quorum: {quorate: true}}]}
  - name: with the key removed, the nodelist's sum applies
    reload: {quorum: {}}
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 3, quorum: 2}}}
