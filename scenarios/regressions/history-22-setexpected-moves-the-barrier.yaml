scenario: history-22-setexpected-moves-the-barrier
description: With allow_downscale, an administrator can raise or lower expected votes, and later clean stops scale down from there (in 2012 this was rejected, or applied to only some nodes).
tags: [regression, allow_downscale, setexpected, H2, setting]
cluster: {nodes: 6, quorum: {allow_downscale: 1, expected_votes: 3}, quirks: {tracking-eats-expected: false}} # with Q11 the configured value is never used
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
    expect: {info: {1: {node_expected_votes: 6, quorum: 4}}}
  - stop: 6
    expect: {info: {1: {node_expected_votes: 5, quorum: 3}}}
  - setexpected: {node: 1, client: op, votes: 5}
    expect: {reply: OK}
  - name: the barrier is now 5, so quorum does not go below 3
    stop: 5
    expect: {quorate: {1: true, 4: true}, info: {1: {total_votes: 4, quorum: 3}}}
  - stop: 4
    expect: {quorate: {1: true, 3: true}, info: {1: {total_votes: 3, quorum: 3}}}
  - stop: 3
    expect: {quorate: {1: false, 2: false}, info: {1: {total_votes: 2, quorum: 3}}}
