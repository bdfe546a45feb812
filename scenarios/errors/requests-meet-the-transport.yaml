scenario: requests-meet-the-transport
description: A request that fails in the transport changes nothing on any node. The client retries, and the resulting callbacks are delivered.
tags: [errors, setexpected, setvotes, getinfo]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST]
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - trackstart: {node: 3, client: c, flags: [CHANGES], context: 3}
  - fault: {node: 1, client: a, call: setexpected, error: "${error}"}
  - setexpected: {node: 1, client: a, votes: 5}
    expect:
      reply: "${error}"
      callbacks: {a: [], c: []}
      info: {1: {node_expected_votes: 3, quorum: 2}, 3: {node_expected_votes: 3, quorum: 2}}
  - setexpected: {node: 1, client: a, votes: 5}
    expect:
      reply: OK
      callbacks:
        a: [{expected_votes: {context: 1, expected_votes: 5}}]
        c: [{expected_votes: {context: 3, expected_votes: 5}}]
  - fault: {node: 1, client: a, call: setvotes, error: "${error}"}
  - setvotes: {node: 1, client: a, of: 2, votes: 4}
    expect:
      reply: "${error}"
      callbacks: {a: [], c: []}
      info: {1: [{total_votes: 3}, {of: 2, node_votes: 1}], 3: {total_votes: 3}}
  - name: total votes are now 6, so expected votes rise to 6
    setvotes: {node: 1, client: a, of: 2, votes: 4}
    expect:
      reply: OK
      callbacks:
        a: [{expected_votes: {context: 1, expected_votes: 6}}]
        c: [{expected_votes: {context: 3, expected_votes: 6}}]
      info: {1: {total_votes: 6, quorum: 4}, 3: [{total_votes: 6}, {of: 2, node_votes: 4}]}
  - fault: {node: 1, client: a, call: getinfo, error: "${error}"}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: "${error}"}
  - getinfo: {node: 1, client: a, of: 0}
    expect: {reply: {error: OK, node_expected_votes: 6, total_votes: 6}}
  - fault: {node: 1, client: a, call: trackstop, error: "${error}"}
  - name: the failed trackstop leaves the client tracking
    trackstop: {node: 1, client: a}
    expect: {reply: "${error}"}
  - crash: 3
    expect: {callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - trackstop: {node: 1, client: a}
    expect: {reply: OK}
