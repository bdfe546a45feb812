scenario: paused-daemon
description: A call to a paused daemon blocks, and is answered with the current state when the daemon resumes. The tracker learns that its node was isolated.
tags: [errors, pause]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - pause: 3
    expect:
      members: {1: [1, 2], 2: [1, 2]}
      callbacks:
        c: []
        a:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, dead], [1, member]]}
  - name: called while the daemon is paused, answered when it resumes
    getinfo: {node: 3, client: c, of: 0}
  - resume: 3
    expect:
      quorate: {all: true}
      members: [1, 2, 3]
      callbacks_include:
        c:
          - nodelist: {context: 3, members: [1, 2, 3]}
          - quorum: {context: 3, quorate: true, nodes: [[1, member], [2, member], [3, member]]}
        a:
          - nodelist: {context: 1, members: [1, 2, 3]}
          - quorum: {context: 1, quorate: true, nodes: [[2, member], [3, member], [1, member]]}
  - name: the client is served as usual
    trackstop: {node: 3, client: c}
    expect: {reply: OK}
