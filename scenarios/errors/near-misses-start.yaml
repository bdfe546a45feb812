scenario: near-miss-device-votes
description: With one device vote fewer than the rejected configuration, the daemon starts. The device's votes are not part of expected_votes until a node counts them (quirk Q10).
tags: [errors, refused, qdevice]
cluster: {nodes: 2, quorum: {expected_votes: 3, device: {model: net, votes: 1}}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect:
      reply: OK
      info: {1: {node_expected_votes: 3, total_votes: 2, quorum: 2, qdevice_votes: 1}}
      quorate: {all: true}
      callbacks: {a: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}
---
scenario: near-miss-odd-atb
description: An odd-sized cluster may combine auto_tie_breaker with last_man_standing if wait_for_all is set. Without last_man_standing and wait_for_all, the tie breaker is disabled (hazard H8).
tags: [errors, refused, H8, setting]
matrix:
  lms: [0, 1]
cluster: {nodes: 3, quorum: {auto_tie_breaker: 1, last_man_standing: "${lms}", wait_for_all: "${lms}"}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {quorate: {all: true}, callbacks: {a: [{nodelist: {members: [1, 2, 3]}}, {quorum: {quorate: true}}]}}
---
scenario: near-miss-odd-atb-is-off
description: getinfo shows that the tie breaker is disabled in an odd-sized cluster without wait_for_all (hazard H8; only a log line reports it).
tags: [errors, H8, setting]
cluster: {nodes: 3, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect: {info: {1: {flags: [QUORATE]}, 2: {flags: [QUORATE]}}}
---
scenario: near-miss-device-model
description: Without a model there is no device, so options that conflict with a device are accepted.
tags: [errors, refused]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, last_man_standing: 1, device: {votes: 1}}}
steps:
  - start: all
  - trackstart: {node: 1, client: a, flags: [CURRENT]}
    expect:
      quorate: {all: true}
      info: {1: {flags: [QUORATE, LAST_MAN_STANDING, AUTO_TIE_BREAKER], node_expected_votes: 4}}
