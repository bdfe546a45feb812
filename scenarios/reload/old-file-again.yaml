scenario: reload-reads-old-files-again
description: A reload reaches every node of the ring. Node 1 reads a new file and the others reread their old ones. Each announces its configured expected votes, replacing the value from setexpected.
tags: [reload, setexpected]
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 1, client: a}
  - trackstart: {node: 4, client: d}
  - setexpected: {node: 1, client: a, votes: 5}
    expect: {info: {1: {quorum: 3}}, callbacks: {a: [{expected_votes: {expected_votes: 5}}], d: [{expected_votes: {expected_votes: 5}}]}}
  - reload: {quorum: {wait_for_all: 0}, on: [1]}
    expect:
      callbacks:
        a: &each
          - {expected_votes: {expected_votes: 4}}
          - {expected_votes: {expected_votes: 4}}
          - {expected_votes: {expected_votes: 4}}
          - {expected_votes: {expected_votes: 4}}
        d: *each
---
scenario: reload-gives-others-the-file-before
description: The first reload updates node 2's file, but only node 1 reads it. A second reload on node 1 makes node 2 read it too.
tags: [reload]
cluster: {nodes: 2}
steps:
  - start: all
  - trackstart: {node: 2, client: b}
  - reload: {quorum: {two_node: 1}, on: [1]}
    expect: {info: {1: {flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}, 2: {flags: [QUORATE]}}}
  - reload: {quorum: {two_node: 1}, on: [1]}
    expect: {info: {2: {flags: [TWONODE, QUORATE, WAIT_FOR_ALL]}}}
