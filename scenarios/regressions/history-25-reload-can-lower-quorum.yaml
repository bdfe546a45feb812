scenario: history-25-reload-can-lower-quorum
description: Votes and expected votes changed by a reload are also sent in a reconfigure message, so quorum can drop with them (in 2012, after the first commit, it could not).
tags: [regression, reload, setting]
cluster: {nodes: 3, quorum: {expected_votes: 6}}
steps:
  - start: all
    expect: {quorate: {all: false}}
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - reload: {quorum: {expected_votes: 3}}
    expect:
      quorate: {all: true}
      info: {1: {quorum: 2}, 2: {quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}
      callbacks_include: {c: [{expected_votes: {expected_votes: 3}}, {quorum: {quorate: true}}]}
  - reload: {quorum: {expected_votes: 5}}
    expect: {info: {3: {node_expected_votes: 5, quorum: 3}}}
  - reload: {quorum: {expected_votes: 3}}
    expect: {info: {1: {quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}}
