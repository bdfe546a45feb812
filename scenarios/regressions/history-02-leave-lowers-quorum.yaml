scenario: history-02-leave-lowers-quorum
description: With allow_downscale, a clean leave lowers expected votes and quorum once, and a crash lowers nothing (in 2009 they were not recalculated).
tags: [regression, allow_downscale, H2, setting]
cluster: {nodes: 5, quorum: {allow_downscale: 1, expected_votes: 2}, quirks: {tracking-eats-expected: false}} # with Q11 the configured value is never used
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {info: {1: {node_expected_votes: 5, total_votes: 5, quorum: 3}}}
  - stop: 5
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 4, total_votes: 4, quorum: 3}}}
  - stop: 4
    expect: {quorate: {all: true}, info: {1: {node_expected_votes: 3, total_votes: 3, quorum: 2}}}
  - name: a crash is not a clean leave
    crash: 3
    expect:
      quorate: {1: true, 2: true}
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2}}
      callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}
