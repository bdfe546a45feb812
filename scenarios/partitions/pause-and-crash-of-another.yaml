# Recordings pause-majority, pause-and-crash-other.
scenario: partition-pause-and-crash-of-another
description: A daemon is paused while other nodes crash. It resumes with an outdated membership, and learns of both crashes when it rejoins.
tags: [partitions, pause, crash]
cluster:
  nodes: 5
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 2, client: two, context: 2, flags: [CHANGES_ONLY]}
  - name: the lowest node is paused, so the ring gets a new representative
    pause: 1
    expect:
      quorate: {2: true, 3: true, 4: true, 5: true}
      callbacks:
        one: []
        two: [nodelist: {ring: {nodeid: 2}, members: [2, 3, 4, 5]}, quorum: {quorate: true, nodes: {1: dead, 2: member, 3: member, 4: member, 5: member}}]
  - crash: 5
    expect:
      quorate: {2: true, 3: true, 4: true}
      callbacks: {one: [], two: [nodelist: {members: [2, 3, 4]}, quorum: {quorate: true}]}
  - name: one more crash loses quorum, because a paused node does not vote
    crash: 4
    expect:
      quorate: {2: false, 3: false}
      callbacks: {two: [nodelist: {members: [2, 3]}, quorum: {quorate: false}]}
  - resume: 1
    expect:
      quorate: {1: true, 2: true, 3: true}
      members: {1: [1, 2, 3], 2: [1, 2, 3]}
      split_brain: false
      callbacks_include:
        one: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}]
        two: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member, 4: dead, 5: dead}}]
---
scenario: partition-a-sleeper-holds-up-the-ring
description: A node that was paused while another crashed tries to rejoin all the others, and waits for the dead one until totem's consensus timeout. Messages sent meanwhile, such as new votes, are delivered only then.
tags: [partitions, pause, crash, undecided]
cluster: {nodes: 5}
steps:
  - start: all
  - trackstart: {node: 2, client: c, flags: [CHANGES]}
  - pause: 5
  - crash: 1
  - resume: 5
  - setvotes: {node: 2, client: c, votes: 2}
    settle: false
    after: 3s
  - getinfo: {node: 3, client: d, of: 2}
    settle: false
    after: 2s
    expect: {reply: {error: OK, node_votes: 1, total_votes: 3}}
  - getinfo: {node: 3, client: d, of: 2}
    expect: {reply: {error: OK, node_votes: 2, total_votes: 5}, members: {2: [2, 3, 4, 5]}}
