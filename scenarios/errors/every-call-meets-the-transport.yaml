# The calls that the other transport error scenarios omit: fd_get, and the device calls after registration.
scenario: every-call-meets-the-transport
description: fd_get and each call of a registered device return the transport's error. The failed call has no effect, and a retry succeeds.
tags: [errors, qdevice]
matrix:
  error: [TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, NOT_EXIST, EXIST]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: d, name: disk}
    expect: {reply: OK}
  - fault: {node: 1, client: d, call: fd_get, error: "${error}"}
  - fd_get: {node: 1, client: d}
    expect: {reply: "${error}"}
  - fd_get: {node: 1, client: d}
    expect: {reply: OK}
  - fault: {node: 1, client: d, call: qdevice_update, error: "${error}"}
  - qdevice_update: {node: 1, client: d, name: disk, new_name: other}
    expect: {reply: "${error}", info: {1: {qdevice_name: disk}}}
  - qdevice_update: {node: 1, client: d, name: disk, new_name: other}
    expect: {reply: OK, info: {1: {qdevice_name: other}}}
  - fault: {node: 1, client: d, call: qdevice_master_wins, error: "${error}"}
  - qdevice_master_wins: {node: 1, client: d, name: other, allow: 1}
    expect: {reply: "${error}", info: {1: {flags: [QUORATE, QDEVICE_REGISTERED]}}}
  - qdevice_master_wins: {node: 1, client: d, name: other, allow: 1}
    expect: {reply: OK, info: {1: {flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_MASTER_WINS]}}}
  - fault: {node: 1, client: d, call: qdevice_unregister, error: "${error}"}
  - qdevice_unregister: {node: 1, client: d, name: other}
    expect: {reply: "${error}", info: {1: {qdevice_name: other}}}
  - qdevice_unregister: {node: 1, client: d, name: other}
    expect: {reply: OK, info: {1: {qdevice_name: ""}}}
---
scenario: device-name-is-empty
description: A device cannot register without a name; the library rejects the call without contacting the daemon.
tags: [errors, qdevice]
cluster: {nodes: 1, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES]}
  - qdevice_register: {node: 1, client: d, name: ""}
    expect: {reply: INVALID_PARAM, info: {1: {qdevice_name: ""}}}
