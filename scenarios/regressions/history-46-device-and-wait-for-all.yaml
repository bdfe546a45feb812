scenario: history-46-device-and-wait-for-all
description: A quorum device and wait_for_all may be configured together (in 2016 such a daemon refused to start).
tags: [regression, qdevice, wait_for_all]
cluster: {nodes: 2, quorum: {wait_for_all: 1, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 5s}}}
steps:
  - start: 1
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
    expect: {quorate: {1: false}, info: {1: {flags: [WAIT_FOR_ALL]}}}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: OK}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect: {reply: OK, quorate: {1: true}}
