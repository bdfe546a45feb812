scenario: extra-info-calls
description: Only a node with a registered device can set extra information. Node id 0 is the device, which has none.
tags: [errors, qdevice]
cluster: {nodes: 3, corosync: 3.2.0, quorum: {device: {votes: 1}}}
steps:
  - start: [1, 2]
  - set_extra_info: {node: 1, client: device, info: hello}
    expect: {reply: NOT_EXIST}
  - qdevice_register: {client: device, name: disk}
  - set_extra_info: {client: device, info: hello}
    expect: {reply: OK}
  - get_extra_info: {client: device, of: 0}
    expect: {reply: {info: ""}}
  - get_extra_info: {client: device, of: 3}
    expect: {reply: NOT_EXIST}
---
scenario: extra-info-unknown-to-3-1-7
description: corosync 3.1.7 rejects both calls, as it rejects every request that it does not know.
tags: [errors, qdevice]
cluster: {nodes: 3, quorum: {device: {votes: 1}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: device, name: disk}
  - set_extra_info: {client: device, info: hello}
    expect: {reply: INVALID_PARAM}
  - get_extra_info: {client: device, of: 1}
    expect: {reply: INVALID_PARAM}
---
scenario: extra-info-after-a-restart
description: A node answers with the extra information of another only while that one has its flag set.
tags: [errors, qdevice]
cluster: {nodes: 2, corosync: 3.2.0, quorum: {device: {votes: 1}}}
steps:
  - start: all
  - qdevice_register: {node: 1, client: device, name: disk}
  - set_extra_info: {client: device, info: hello}
  - crash: 1
  - get_extra_info: {node: 2, client: reader, of: 1}
    expect: {reply: {info: hello}}
  - start: 1
  - get_extra_info: {client: reader, of: 1}
    expect: {reply: {info: ""}}
