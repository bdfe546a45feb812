scenario: refused-by-totem-for-its-token
description: corosync exits at startup if the totem timeouts are invalid. The effective token timeout, which grows with the number of nodes, must leave 30 ms for each retransmit.
tags: [errors, configuration]
cluster: {nodes: 2}
totem: {token: 125ms}
steps:
  - start: all
    expect: {refused: {1: Not appropriate token, 2: Not appropriate token}}
  - reload: {nodes: 3}
  - start: [1, 2]
    expect: {quorate: {1: true, 2: true}}
---
scenario: refused-by-totem-for-its-join
description: The join timeout must not exceed the consensus timeout, whether that is set or defaulted.
tags: [errors, configuration]
cluster: {nodes: 2}
totem: {join: 5s}
steps:
  - start: 1
    expect: {refused: {1: join}}
  - reload: {totem: {join: 5s, consensus: 5s}}
  - start: all
    expect: {quorate: {1: true, 2: true}}
