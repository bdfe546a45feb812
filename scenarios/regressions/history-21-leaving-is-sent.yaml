scenario: history-21-leaving-is-sent
description: A daemon that stops cleanly notifies the others first, so they lower expected votes before the ring changes (in 2012 votequorum was unloaded last and could not send).
tags: [regression, allow_downscale, H2, setting]
cluster: {nodes: 4, quorum: {allow_downscale: 1, expected_votes: 2}, quirks: {tracking-eats-expected: false}} # with Q11 the configured value is never used
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - stop: 4
    expect:
      info: {1: [{node_expected_votes: 3, quorum: 2}, {of: 4, node_state: dead}]}
      callbacks: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}
  - name: two of three
    crash: 3
    expect: {quorate: {1: true, 2: true}}
