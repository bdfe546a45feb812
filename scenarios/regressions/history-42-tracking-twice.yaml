scenario: history-42-tracking-twice
description: A second trackstart(CHANGES) on a connection returns CS_ERR_EXIST and affects neither this tracker nor its neighbours in the tracker list (in 2015 the daemon crashed).
tags: [regression, tracking]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: before, flags: [CHANGES_ONLY], context: 1}
  - trackstart: {node: 1, client: twice, flags: [CHANGES_ONLY], context: 2}
  - trackstart: {node: 1, client: after, flags: [CHANGES_ONLY], context: 3}
  - trackstart: {node: 1, client: twice, flags: [CHANGES], context: 4}
    expect: {reply: EXIST}
  - crash: 3
    expect:
      callbacks:
        before: [{nodelist: {context: 1, members: [1, 2]}}, {quorum: {context: 1}}]
        twice: [{nodelist: {context: 2, members: [1, 2]}}, {quorum: {context: 2}}]
        after: [{nodelist: {context: 3, members: [1, 2]}}, {quorum: {context: 3}}]
  - trackstop: {node: 1, client: twice}
    expect: {reply: OK}
  - trackstop: {node: 1, client: twice}
    expect: {reply: NOT_EXIST}
  - start: 3
    expect:
      callbacks: {twice: []}
      callbacks_include:
        before: [{nodelist: {context: 1, members: [1, 2, 3]}}, {quorum: {context: 1}}]
        after: [{nodelist: {context: 3, members: [1, 2, 3]}}, {quorum: {context: 3}}]
