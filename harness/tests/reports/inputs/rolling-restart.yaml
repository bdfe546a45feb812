scenario: rolling-restart
description: Five nodes are restarted one by one. One wrong setting, expected_votes, makes each step fail.
cluster:
  nodes: 5
  quorum: {expected_votes: 9}
steps:
  - start: all
  - trackstart: {node: 1, client: app, flags: CS_TRACK_CHANGES}
  - stop: 5
    expect: {quorate: true}
  - start: 5
    expect: {quorate: true}
  - stop: 4
    expect: {quorate: true}
  - start: 4
    expect: {quorate: true}
  - stop: 3
    expect: {quorate: true}
  - start: 3
    expect: {quorate: true}
  - stop: 2
    expect: {quorate: true}
  - start: 2
    expect: {quorate: true}
  - stop: 1
    expect: {quorate: true}
  - start: 1
    expect: {quorate: true}
