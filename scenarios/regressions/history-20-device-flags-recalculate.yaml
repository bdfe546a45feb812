scenario: history-20-device-flags-recalculate
description: Casting or withdrawing the device's vote triggers a quorum recalculation (in 2012 it never did; the device flags lay above the first sixteen of the old structure).
tags: [regression, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: [1, 2] # a node that has never seen another always recalculates
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {quorate: {1: false}}
  - name: two node votes and two device votes, of five
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      quorate: {1: true}
      callbacks: {q: [{quorum: {context: 1, quorate: true, nodes: [[2, member], [1, member], [0, 0]]}}]}
      info: {1: {total_votes: 4, quorum: 3}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 0}
    expect: {quorate: {1: false}, callbacks: {q: [{quorum: {context: 1, quorate: false}}]}, info: {1: {total_votes: 2}}}
