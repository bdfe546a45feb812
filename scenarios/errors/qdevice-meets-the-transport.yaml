scenario: qdevice-meets-the-transport
description: A poll that fails in the transport does not count, so the device loses its votes at its timeout. Polling again in time keeps them.
tags: [errors, qdevice]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 2s, sync_timeout: 3s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - fault: {node: 1, client: q, call: qdevice_register, error: "${error}"}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: "${error}", info: {1: {flags: [QUORATE], qdevice_name: ""}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
  - fault: {node: 1, client: q, call: qdevice_poll, error: "${error}"}
  - name: the poll is lost
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    after: 1500ms
    expect: {reply: "${error}", info: {1: {total_votes: 3}}}
  - wait: 1s
    expect: {info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, info: {1: {total_votes: 3}}}
  - name: the next poll is in time
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    after: 1500ms
    expect: {reply: OK}
  - wait: 1s
    expect: {info: {1: {total_votes: 3}}}
