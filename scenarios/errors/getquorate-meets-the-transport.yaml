scenario: getquorate-meets-the-transport
description: quorum_getquorate returns an error of the transport, and the next call succeeds.
tags: [errors, libquorum]
matrix:
  model: [0, 1]
cluster: {nodes: 2}
steps:
  - start: all
  - initialize: {node: 1, client: a, library: quorum, model: "${model}"}
  - fault: {node: 1, client: a, call: getquorate, error: TRY_AGAIN}
  - getquorate: {node: 1, client: a}
    expect: {reply: TRY_AGAIN}
  - getquorate: {node: 1, client: a}
    expect: {reply: {quorate: true}}
