scenario: device-polls-keep-it-alive
description: Polling every half timeout keeps the device's vote and triggers no callback. The timeout runs from the last poll.
tags: [qdevice, timeout]
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1, timeout: 2s, sync_timeout: 4s}}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - {after: 1s, qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}, expect: {callbacks: {q: []}}}
  - {after: 1s, qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}, expect: {callbacks: {q: []}}}
  - {after: 1s, qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}, expect: {callbacks: {q: []}}}
  - {after: 1999ms, getinfo: {node: 1, client: q, of: 0}, expect: {reply: {error: OK, total_votes: 3}}}
  - {after: 10ms, getinfo: {node: 1, client: q, of: 0}, expect: {reply: {error: OK, total_votes: 2}}}
