# Q10. Finding 8: a device's own votes are not part of the nodelist's sum.
scenario: quirk-device-counts-uncast
description: A configured quorum device's votes are added to expected votes as soon as both nodes have joined, although no device is registered to cast them.
tags: [features, quirk, qdevice, device-counts-uncast]
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1}}
steps:
  - start: 1
    expect: {info: {1: {highest_expected: 2, total_votes: 1, quorum: 2, qdevice_votes: 1}}}
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: 2
    expect:
      quorate: {all: true}
      info: {1: {highest_expected: 3, total_votes: 2, quorum: 2}, 2: {highest_expected: 3, quorum: 2}}
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
---
scenario: quirk-device-counts-uncast-off
description: Without the quirk, a device that is only configured, or registered but not polling, does not raise expected votes, because it contributes no votes.
tags: [features, quirk, qdevice, device-counts-uncast]
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1, timeout: 60000}}
  quirks: {device-counts-uncast: false}
steps:
  - start: 1
  - trackstart: {node: 1, client: one, flags: [CHANGES_ONLY]}
  - start: 2
    expect:
      info: {1: {highest_expected: 2, total_votes: 2, quorum: 2}}
      callbacks_include: {one: [nodelist: {members: [1, 2]}, quorum: {quorate: true}]}
      callbacks_exclude: {one: [expected_votes]}
  - qdevice_register: {node: 1, client: device, name: qd}
    expect: {reply: OK, info: {1: {highest_expected: 2}}, callbacks: {one: []}}
