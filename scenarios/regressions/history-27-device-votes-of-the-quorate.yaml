scenario: history-27-device-votes-of-the-quorate
description: An inquorate node adopts the device's votes from a quorate sender, even if they are fewer (in 2012 the check looked at the device's own record and was never true).
tags: [regression, qdevice, partition, setvotes]
cluster: {nodes: 3, quorum: {device: {model: net, votes: 2, timeout: 60s, sync_timeout: 10s}}}
choices: {} # node 1 must send its own value before it adopts the other
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 2, client: q2, name: qd}
  - qdevice_register: {node: 3, client: q3, name: qd}
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 1}
  - partition: [[1], [2, 3]]
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 1}
    expect: {quorate: {1: false, 2: true, 3: true}, info: {2: {total_votes: 4, quorum: 3}}}
  - name: the quorate partition lowers the device's votes by one
    setvotes: {node: 2, client: op, of: 0, votes: 1}
    expect: {reply: OK, quorate: {2: true}, info: {1: {qdevice_votes: 2}, 2: {qdevice_votes: 1, total_votes: 3}, 3: {qdevice_votes: 1}}}
  - heal: all
  - qdevice_poll: {node: 2, client: q2, name: qd, cast_vote: 1}
  - name: the inquorate node adopts the quorate nodes' value; they use the maximum
    qdevice_poll: {node: 3, client: q3, name: qd, cast_vote: 1}
    expect: {quorate: {all: true}, info: {1: {qdevice_votes: 1}, 2: {qdevice_votes: 2}, 3: {qdevice_votes: 2}}}
