scenario: qdevice-register-try-again
description: A registration waits for its own message to come round; a second one at that node meanwhile is TRY_AGAIN, whatever its name, and is answered when it is tried again.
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
  - name: the tracker goes on, and sees the device
    crash: 3
    expect:
      callbacks:
        t:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: false}
---
scenario: qdevice-registers-while-another-does
description: Two nodes register at the same time under two names. The first message names the device for all, and the node that asked for the other name is told that there is one.
tags: [errors, qdevice, refused-call]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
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
description: A client that is killed before its registration came round leaves the device registered, and whoever connects next is not given the answer that was for it.
tags: [errors, qdevice]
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
