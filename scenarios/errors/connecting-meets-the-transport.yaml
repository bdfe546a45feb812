scenario: connecting-meets-the-transport
description: votequorum_initialize returns the transport error that prevented the connection. A later attempt works normally.
tags: [errors]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: all
  - fault: {node: 1, client: a, call: initialize, error: "${error}"}
  - initialize: {node: 1, client: a}
    expect: {reply: "${error}"}
  - initialize: {node: 1, client: a}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 18446744073709551615}
    expect:
      reply: OK
      callbacks:
        a:
          - nodelist: {context: 18446744073709551615, members: [1, 2]}
          - quorum: {context: 18446744073709551615, quorate: true}
  - crash: 2
    expect:
      callbacks:
        a:
          - nodelist: {context: 18446744073709551615, members: [1]}
          - quorum: {quorate: true, nodes: [[2, dead], [1, member]]}
