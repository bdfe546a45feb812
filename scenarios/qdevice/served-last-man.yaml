scenario: served-last-man-standing
description: With lms, the cluster stays quorate down to one node, whose device has as many votes as the other nodes had.
tags: [qdevice, qnetd, lms]
cluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, net: {algorithm: lms}}}}
steps:
  - start: all
    expect: {info: {1: {total_votes: 5, quorum: 3}}}
  - kill: 3
    expect: {quorate: {1: true, 2: true}}
  - kill: 1
    expect: {quorate: {2: true}, info: {2: {total_votes: 3}}}
---
scenario: served-last-man-is-not-asked-again
description: lms does not reconsider the half that it denied the vote when the winning half loses qnetd. No node is then quorate until the next ring change.
tags: [qdevice, qnetd, lms]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, net: {algorithm: lms}}}}
steps:
  - start: all
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}
  - partition: [[1, 2], [3, 4, qnetd]]
    expect: {quorate: {all: false}}
  - heal: all
    expect: {quorate: {all: true}}
---
scenario: served-last-man-by-id
description: With a node id as tie breaker, lms gives the vote only to that node, not to its partner on the same ring.
tags: [qdevice, qnetd, lms]
cluster: {nodes: 4, qnetd: true, quorum: {device: {model: net, net: {algorithm: lms, tie_breaker: 3}}}}
steps:
  - start: all
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {3: true, others: false}}
---
scenario: served-last-man-and-wait-for-all
description: With wait_for_all, lms keeps the vote after qnetd dies, until the next ring change. Quorum is then lost, and is not restored by restarting qnetd until all nodes have joined.
tags: [qdevice, qnetd, lms, wait_for_all]
cluster: {nodes: 3, qnetd: true, quorum: {wait_for_all: 1, device: {model: net, net: {algorithm: lms}}}}
steps:
  - start: all
    expect: {quorate: {all: true}}
  - kill: qnetd
    expect: {quorate: {all: true}, info: {1: {total_votes: 5}}}
  - kill: 3
    expect: {quorate: {1: false, 2: false}}
  - start: qnetd
    expect: {quorate: {1: false, 2: false}, info: {1: {total_votes: 4}}}
  - start: 3
    expect: {quorate: {all: true}}
---
scenario: served-wait-for-all-does-not-wait
description: With one device vote, a node that boots alone and reaches qnetd is quorate at once, despite wait_for_all.
tags: [qdevice, qnetd, wait_for_all]
cluster: {nodes: 2, qnetd: true, quorum: {wait_for_all: 1, device: {model: net, votes: 1}}}
steps:
  - start: 2
    expect: {quorate: {2: true}, info: {2: {total_votes: 2, quorum: 2}}}
  - start: 1
    expect: {quorate: {all: true}, info: {2: {total_votes: 3}}}
---
scenario: served-last-man-votes-twice
description: A node joins the half without the vote and makes it the larger one, so lms gives it the vote. The other half is not reconsidered and keeps its vote. Both are quorate (hazard H11), except for the new node, which is denied because another partition has the vote.
tags: [qdevice, qnetd, lms, H11]
cluster: {nodes: 5, qnetd: true, quorum: {device: {model: net, net: {algorithm: lms}}}}
choices: {} # the order of the reports to qnetd decides who gets the vote
steps:
  - start: [1, 2, 3, 4]
  - partition: [[1, 2], [3, 4, 5]]
    expect: {quorate: {1: true, 2: true, 3: false, 4: false}}
  - start: 5
    expect: {quorate: {5: false, others: true}, split_brain: true}
