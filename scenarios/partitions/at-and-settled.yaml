# A step with `at` starts at that time, settled or not. With settle: true, it also waits for the cluster to settle.
scenario: at-and-settled
description: Steps with a fixed start time see a crash that is not yet detected. With settle, a step waits for both its start time and the end of the membership change.
tags: [timing]
cluster: {nodes: 3}
steps:
  - {start: all, at: 1s}
  - trackstart: {node: 1, client: a, flags: CHANGES_ONLY}
  - crash: 3
    at: 2s
    expect: {members: {1: [1, 2, 3]}, callbacks: {a: []}}
  - name: settled or not
    at: 2100ms
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - name: settled
    at: 2200ms
    settle: true
    expect: {members: {1: [1, 2]}, callbacks: {a: []}}
  - name: a time in the past means now
    start: 3
    at: 2300ms
    expect: {quorate: {all: true}}
