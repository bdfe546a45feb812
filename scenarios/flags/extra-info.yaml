scenario: extra-info-by-flags
description: >
  In the next corosync, a snapshot ends with the extra information of each node that has any, the own node last.
  CHANGES and CHANGES_ONLY deliver each later change.
tags: [flags, qdevice]
cluster: {nodes: 3, corosync: 3.2.0, quorum: {device: {votes: 1}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: device1, name: disk}
  - qdevice_register: {node: 2, client: device2, name: disk}
  - set_extra_info: {client: device1, info: hello}
  - set_extra_info: {client: device2, hex: "00ff"}
  - trackstart: {node: 1, client: current, flags: [CURRENT], context: 7}
    expect:
      callbacks:
        current:
          - nodelist
          - quorum
          - extra_info: {context: 7, node: 2, hex: "00ff"}
          - extra_info: {context: 7, node: 1, info: hello}
  - trackstart: {node: 3, client: changes, flags: [CHANGES]}
    expect: {callbacks: {changes: [nodelist, quorum, extra_info: {node: 1}, extra_info: {node: 2}]}}
  - trackstart: {node: 3, client: only, flags: [CHANGES_ONLY]}
    expect: {callbacks: {only: []}}
  - name: the same information is delivered again
    set_extra_info: {client: device1, info: hello}
    expect:
      callbacks:
        current: []
        changes: [extra_info: {node: 1, info: hello}]
        only: [extra_info: {node: 1, info: hello}]
  - set_extra_info: {client: device2, info: ""}
    expect:
      callbacks:
        current: []
        changes: [extra_info: {node: 2, info: ""}]
        only: [extra_info: {node: 2, info: ""}]
---
scenario: extra-info-at-each-ring
description: Each ring repeats the information, so a node that joins learns it. Unregistering clears it.
tags: [flags, qdevice]
cluster: {nodes: 3, corosync: 3.2.0, quorum: {device: {votes: 1}}}
steps:
  - start: [1, 2]
  - qdevice_register: {node: 1, client: device, name: disk}
  - trackstart: {node: 2, client: app, flags: [CHANGES_ONLY]}
  - set_extra_info: {client: device, info: hello}
    expect: {callbacks: {app: [extra_info: {node: 1, info: hello}]}}
  - start: 3
    expect:
      callbacks_include: {app: [extra_info: {node: 1, info: hello}, quorum]}
      callbacks_last: {app: [nodelist: {members: [1, 2, 3]}]}
      info: {3: {of: 1, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_HAS_EXTRA_INFO]}}
  - get_extra_info: {node: 3, client: reader, of: 1}
    expect: {reply: {info: hello}}
  - qdevice_unregister: {client: device, name: disk}
    expect:
      callbacks: {app: [extra_info: {node: 1, info: ""}]}
      info: {3: {of: 1, flags: [QUORATE]}}
  - get_extra_info: {client: reader, of: 1}
    expect: {reply: {info: ""}}
