# getinfo from inside the quorum callback that a leaving node triggers, before the ring has changed.
scenario: getinfo-while-a-node-leaves
description: With allow_downscale, a node that leaves cleanly is removed from the vote count at once; the new ring forms later.
tags: [clients, allow_downscale]
simulated_only: the call comes 150 us after the stop, and a real daemon needs 50 ms to begin leaving
cluster: {nodes: 3, quorum: {allow_downscale: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: CHANGES_ONLY, in_callback: getinfo}
  - stop: 3
  - name: while the node is leaving
    getinfo: {node: 1, client: b}
    after: 150us
    expect: {reply: {error: OK, total_votes: 2, node_expected_votes: 2, flags: [QUORATE, ALLOW_DOWNSCALE]}}
