# Recordings pause-longer-than-token, pause-majority. The resumed node usually rejoins
# at once but sometimes forms a ring alone first, so its own callbacks are checked only as
# a subsequence.
scenario: partition-pause-longer-than-token
description: A daemon that is paused for longer than the token timeout is dead to the others. It considers itself a member until it resumes, and then rejoins normally.
tags: [partitions, pause, timing]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: one, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 3, client: three, context: 3, flags: [CHANGES_ONLY]}
  - name: node 3 is paused, so its client gets no callback
    pause: 3
    expect:
      quorate: {1: true, 2: true}
      members: {1: [1, 2], 2: [1, 2]}
      callbacks:
        one: [nodelist: {members: [1, 2]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: dead}}]
        three: []
  - resume: 3
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}]
        three: [nodelist: {ring: {nodeid: 1}, members: [1, 2, 3]}, quorum: {quorate: true, nodes: {1: member, 2: member, 3: member}}]
  - name: the one left running cannot tell a pause from a crash
    pause: [2, 3]
    expect:
      quorate: {1: false}
      members: {1: [1]}
      callbacks:
        one: [nodelist: {members: [1]}, quorum: {quorate: false, nodes: {1: member, 2: dead, 3: dead}}]
        three: []
  - resume: [2, 3]
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      split_brain: false
      callbacks_include:
        one: [nodelist: {members: [1, 2, 3]}, quorum: {quorate: true}]
