scenario: device-poll-timeout
description: A device that does not poll within its timeout loses its vote but stays registered. The node that depends on the vote loses quorum and is notified once (hazard H11).
tags: [qdevice, H11, timeout]
simulated_only: its waits end 100 ms before and after a timer, and a step of real daemons takes longer than that to settle
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 2s, sync_timeout: 4s}}}
totem: {token: 300ms}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - crash: 2
    expect: {callbacks: {q: [{nodelist: {context: 1, members: [1]}}]}}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      reply: OK
      callbacks: {q: [{quorum: {context: 1, quorate: true, nodes: {1: member, 2: dead, 0: 0}}}]}
      info: {1: {total_votes: 2, quorum: 2}}
  - name: just before the timeout
    wait: 1900ms
    expect: {quorate: {1: true}, callbacks: {q: []}}
  - name: the timeout expires
    wait: 200ms
    expect:
      callbacks: {q: [{quorum: {context: 1, quorate: false, nodes: {1: member, 2: dead, 0: 0}}}]}
      info: {1: {total_votes: 1, quorum: 2, flags: [QDEVICE_REGISTERED], qdevice_votes: 1, qdevice_name: qd}}
  - name: still registered, so the next poll restores the vote
    qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
    expect:
      callbacks: {q: [{quorum: {context: 1, quorate: true}}]}
      info: {1: {total_votes: 2, flags: [QUORATE, QDEVICE_REGISTERED, QDEVICE_ALIVE, QDEVICE_CAST_VOTE]}}
