# Recording setexpected-inquorate-high. The inquorate side's value must not spread.
scenario: partition-expected-votes-differ-by-side
description: When two partitions merge, expected votes set on the inquorate side are replaced by those of the quorate side, whether they were higher or lower.
tags: [partitions, setexpected, merge, undecided]
matrix:
  votes: [4, 9]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 5, client: five, context: 5, flags: [CHANGES_ONLY]}
  - partition: [[1, 2, 3], [4, 5]]
    expect: {quorate: {4: false, 5: false, others: true}, split_brain: false}
  - name: the quorate side rejects a value that would lose quorum
    setexpected: {node: 1, client: admin, votes: 6}
    expect: {reply: INVALID_PARAM, callbacks: {one: [], five: []}}
  - name: the inquorate side accepts any value above its total votes
    setexpected: {node: 4, client: admin4, votes: "${votes}"}
    expect:
      reply: OK
      quorate: {1: true, 5: false}
      info: {5: {highest_expected: "${votes}", total_votes: 2}, 1: {highest_expected: 5, quorum: 3}}
      callbacks:
        one: []
        five: [expected_votes: {expected_votes: "${votes}"}]
  # Whether quorum and the highest value drop at once depends on how many nodes with the higher
  # value report before a quorate node does: quorum is never lowered without a reason.
  - heal: all
    expect:
      quorate: {all: true}
      info:
        1: {node_expected_votes: 5, highest_expected: 5, total_votes: 5, quorum: 3}
        4: {node_expected_votes: 5, total_votes: 5}
        5: {node_expected_votes: 5, total_votes: 5}
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]
        five: [nodelist: {members: [1, 2, 3, 4, 5]}, quorum: {quorate: true}]
  - name: after setexpected, all nodes agree on quorum too
    setexpected: {node: 4, client: admin4, votes: 5}
    expect:
      reply: OK
      info: {1: {quorum: 3}, 4: {highest_expected: 5, quorum: 3}, 5: {highest_expected: 5, quorum: 3}}
      callbacks: {one: [expected_votes: {expected_votes: 5}], five: [expected_votes: {expected_votes: 5}]}
  - crash: [1, 2]
    expect: {quorate: {3: true, 4: true, 5: true}}
