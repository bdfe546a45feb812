scenario: device-votes-set-in-a-sync
description: setvotes for node 0 sets the device's votes. If it is called during the first sync, messages still in flight do not restore the configured votes.
tags: [qdevice, setvotes]
cluster:
  nodes:
    - {nodeid: 1, quorum_votes: 8}
  quorum: {device: {model: net, votes: 5}}
steps:
  - start: 1
  - name: the ring has formed, and its sync is in progress
    after: 0s
    setvotes: {node: 1, client: admin, of: 0, votes: 0}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, flags: [CURRENT], context: 1}
    expect:
      info: {1: {qdevice_votes: 0, total_votes: 8}}
      callbacks: {a: [nodelist: {members: [1]}, quorum: {quorate: true}]}
