scenario: hazard-h07-device-excluded
description: auto_tie_breaker and last_man_standing are incompatible with a quorum device. A device that a reload adds to a last_man_standing cluster is disabled, but its votes are still expected (recording reload-device-with-lms).
tags: [H7, qdevice, last_man_standing, reload]
cluster: {nodes: 2, quorum: {last_man_standing: 1, last_man_standing_window: 2s}}
steps:
  - start: all
  - trackstart: {node: 1, client: q, flags: [CHANGES], context: 1}
  - reload: {quorum: {last_man_standing: 1, last_man_standing_window: 2s, device: {model: net, votes: 1, timeout: 60s, sync_timeout: 6s}}}
    expect:
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2, qdevice_votes: 1, flags: [QUORATE, LAST_MAN_STANDING]}}
      callbacks_include: {q: [{expected_votes: {context: 1, expected_votes: 3}}]}
  - qdevice_register: {node: 1, client: q, name: qd}
    expect: {reply: ACCESS}
