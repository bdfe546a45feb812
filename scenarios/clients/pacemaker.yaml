scenario: client-pacemaker
description: Pacemaker tracks CHANGES and CURRENT on one connection and dispatches everything at each wake-up. It detects a lost node by its absence from the membership, and gets each membership once.
tags: [clients, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 2, client: pacemaker, flags: [CHANGES, CURRENT], context: 0}
    expect:
      reply: OK
      callbacks:
        pacemaker:
          - nodelist: {context: 0, ring: {nodeid: 1}, members: [1, 2, 3]}
          - quorum: {context: 0, quorate: true, nodes: [[1, member], [3, member], [2, member]]}
  - name: clean stop
    stop: 3
    expect: {callbacks: {pacemaker: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true, nodes: [[1, member], [3, dead], [2, member]]}}]}}
  - name: power failure; quorum is lost
    crash: 1
    expect: {callbacks: {pacemaker: [{nodelist: {ring: {nodeid: 2}, members: [2]}}, {quorum: {quorate: false, nodes: [[1, dead], [3, dead], [2, member]]}}]}}
  - start: 1
    expect:
      callbacks_last: {pacemaker: [{nodelist: {ring: {nodeid: 1}, members: [1, 2]}}, {quorum: {quorate: true, nodes: [[1, member], [3, dead], [2, member]]}}]}
  - start: 3
    expect: {callbacks_last: {pacemaker: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true, nodes: [[1, member], [3, member], [2, member]]}}]}}
