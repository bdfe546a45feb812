# harness/conform/truth/BEHAVIOUR.md, 66 and 67: the side effects of a reload that corosync rejects.
scenario: defect-refused-reload-silences-the-end-of-the-wait
description: |
  Confirmed on real daemons (3.1.7): a reload is rejected because of a typo in corosync.conf. Even after the typo is fixed, cancelling wait_for_all has no effect.
  No error is reported. After a successful reload, cancelling works again; the earlier request is lost.
tags: [defect, reload, wait-for-all]
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a}
  - reload: {refused: parse}
  - cancel_wait_for_all: 1
    expect: {quorate: {1: false, 2: false}, callbacks: {a: []}}
  - reload: {}
    expect: {quorate: {1: false, 2: false}}
  - cancel_wait_for_all: 1
    expect: {quorate: {1: true, 2: true}}
---
scenario: defect-refused-reload-costs-votes
description: |
  Confirmed on real daemons (3.1.7): a reload sets a join timeout that totem rejects. The next change of a quorum key drops node 1 from three votes to one, and the other nodes accept that.
  One crash later the cluster loses quorum, although four of its five configured votes are present.
tags: [defect, reload, votes]
cluster: {nodes: [{nodeid: 1, quorum_votes: 3}, 2, 3], quorum: {expected_votes: 5}}
steps:
  - start: all
  - trackstart: {node: 2, client: a, flags: [CHANGES_ONLY]}
  - reload: {refused: totem}
    expect: {info: {2: {total_votes: 5, quorum: 3}}, callbacks: {a: []}}
  - cancel_wait_for_all: 1
    expect: {info: {1: {node_votes: 1, total_votes: 3, quorum: 3}, 2: {total_votes: 3, quorum: 3}}}
  - crash: 3
    expect: {quorate: {1: false, 2: false}}
  - reload: {}
    expect: {quorate: {1: true, 2: true}, info: {1: {node_votes: 3, total_votes: 4, quorum: 3}}}
