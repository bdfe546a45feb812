scenario: history-35-no-tie-breaker-by-default
description: Without auto_tie_breaker there is no tie breaker, and an even split has no winner (in 2014 it was on or off by accident).
tags: [regression, auto_tie_breaker]
cluster: {nodes: 4}
steps:
  - start: all
    expect: {info: {1: {flags: [QUORATE]}}}
  - trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: false}, callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: false}}]}}
  - heal: all
    expect: {quorate: {all: true}}
