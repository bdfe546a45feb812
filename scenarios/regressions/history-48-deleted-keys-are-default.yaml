scenario: history-48-deleted-keys-are-default
description: Keys deleted from the file return to their defaults on reload (in 2016 they kept their old values).
tags: [regression, reload, two_node, setting]
cluster: {nodes: 2, quorum: {two_node: 1, expected_votes: 3}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - reload: {quorum: {}}
    expect:
      info: {1: {node_expected_votes: 2, quorum: 2, flags: [QUORATE]}, 2: {node_expected_votes: 2, quorum: 2, flags: [QUORATE]}}
      callbacks_include: {a: [{expected_votes: {expected_votes: 2}}]}
  - crash: 2
    expect: {quorate: {1: false}}
