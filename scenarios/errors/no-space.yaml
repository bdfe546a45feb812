# A connection needs space in /dev/shm. Without it, votequorum_initialize() fails; the next attempt is independent.
scenario: connect-without-room-in-dev-shm
description: /dev/shm is full when a client connects, so it gets CS_ERR_NO_SPACE. Once there is space it connects, and the first attempt leaves nothing behind.
tags: [errors, initialize]
cluster: {nodes: 1}
steps:
  - start: all
  - fault: {node: 1, client: a, call: initialize, error: NO_SPACE}
  - initialize: {node: 1, client: a}
    expect: {reply: NO_SPACE}
  - initialize: {node: 1, client: a}
    expect: {reply: OK}
  - trackstart: {node: 1, client: a, flags: [CURRENT], context: 3}
    expect: {reply: OK, callbacks: {a: [nodelist: {context: 3, members: [1]}, quorum: {quorate: true}]}}
---
scenario: connection-errors-by-name
description: Other connection errors are returned unchanged, and the next call succeeds.
tags: [errors, getinfo]
matrix: {error: [BUSY, TIMEOUT, TOO_BIG, NAME_TOO_LONG, FAILED_OPERATION]}
cluster: {nodes: 1}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
  - fault: {node: 1, client: a, call: getinfo, error: "${error}"}
  - getinfo: {node: 1, client: a}
    expect: {reply: "${error}"}
  - getinfo: {node: 1, client: a}
    expect: {reply: {error: OK, total_votes: 1}}
