scenario: register-while-the-token-is-lost
description: A registration made after the token was lost completes only when the sync of the next ring ends (recording qdevice-register-two-connections).
tags: [qdevice, sync]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
totem: {token: 600ms}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - trackstart: {node: 1, client: r, flags: [CHANGES], context: 2}
  - partition: [[1], [2]]
  - qdevice_register: {node: 1, client: q, name: one}
    after: 400ms
    settle: false
  - qdevice_register: {node: 1, client: r, name: two}
    settle: false
    expect:
      reply: TRY_AGAIN
      callbacks:
        q: [{nodelist: {members: [1]}}, {quorum: {quorate: false, nodes: [[2, dead], [1, member]]}}]
      info: {1: {flags: [QDEVICE_REGISTERED], qdevice_name: one}}
