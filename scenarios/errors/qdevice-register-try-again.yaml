scenario: qdevice-register-try-again
description: A registration waits until its own message is delivered. Meanwhile a second one on that node returns CS_ERR_TRY_AGAIN, whatever its name; a retry is served.
tags: [errors, qdevice]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 2, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: t, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    settle: false
  - qdevice_register: {node: 1, client: r, name: qd}
    settle: false
    expect: {reply: TRY_AGAIN}
  - qdevice_register: {node: 1, client: s, name: other}
    settle: false
    expect: {reply: TRY_AGAIN}
  - expect: {info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qd}}}
  - qdevice_register: {node: 1, client: r, name: qd}
    expect: {reply: OK}
  - qdevice_register: {node: 1, client: s, name: other}
    expect: {reply: EXIST}
  - name: the tracker still gets callbacks
    crash: 3
    expect:
      callbacks:
        t:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: false}
---
scenario: qdevice-registers-while-another-does
description: Two nodes register different device names at the same time. The first message sets the name for all nodes, and the other node gets CS_ERR_EXIST.
tags: [errors, qdevice, refused-call]
simulated_only: of two simultaneous messages, a real ring orders first that of the node which the token reaches first
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
choices: {} # the message of node 1 must be the first
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qa}
    settle: false
  - qdevice_register: {node: 2, client: r, name: qb}
    settle: false
  - expect: {info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qa}, 2: {flags: [QUORATE], qdevice_name: qa}}}
  - qdevice_register: {node: 2, client: r, name: qb}
    expect: {reply: EXIST}
  - qdevice_register: {node: 2, client: r, name: qa}
    expect: {reply: OK, info: {2: {flags: [QUORATE, QDEVICE_REGISTERED]}}}
---
scenario: qdevice-registers-and-dies
description: A client killed before its registration message is delivered leaves the device registered. The next client does not receive the killed client's reply.
tags: [errors, qdevice]
simulated_only: its steps follow each other within one instant, in an order that real processes do not keep
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
steps:
  - start: all
  - trackstart: {node: 2, client: t, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
    settle: false
  - kill: {node: 1, client: q}
    settle: false
  - qdevice_register: {node: 1, client: r, name: other}
    settle: false
    expect: {reply: TRY_AGAIN}
  - expect: {info: {1: {flags: [QUORATE, QDEVICE_REGISTERED], qdevice_name: qd}}}
  - qdevice_register: {node: 1, client: r, name: other}
    expect: {reply: EXIST}
