# All nodes lose power and only some come back. Which configurations become quorate?
scenario: power-loss-wait-for-all
description: With wait_for_all, two of three nodes wait for the third after a power loss, although they are a majority.
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: all
  - crash: all
  - start: [1, 2]
  - trackstart: {node: 1, client: service, flags: [CURRENT, CHANGES]}
    expect:
      quorate: {all: false}
      callbacks: {service: [nodelist, {quorum: {quorate: false}}]}
  - start: 3
    expect:
      quorate: {all: true}
      callbacks_include: {service: [{quorum: {quorate: true}}]}
---
scenario: power-loss-auto-tie-breaker
description: With auto_tie_breaker, the half with the lowest id is inquorate after a power loss, because the cluster has not been quorate since.
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}
steps:
  - start: all
  - crash: all
  - start: [1, 2]
  - trackstart: {node: 1, client: service, flags: [CURRENT, CHANGES]}
    expect:
      quorate: {all: false}
      callbacks: {service: [nodelist, {quorum: {quorate: false}}]}
  - start: 3
    expect:
      quorate: {all: true}
      callbacks_include: {service: [{quorum: {quorate: true}}]}
---
scenario: power-loss-last-man-standing
description: Expected votes lowered by last_man_standing return to the configured value after a power loss.
cluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}
steps:
  - start: all
  - crash: 4
  - wait: 11s
    expect: {info: {1: {node_expected_votes: 3}}}
  - crash: all
  - start: [1, 2, 3]
  - trackstart: {node: 1, client: service, flags: [CURRENT, CHANGES]}
    expect:
      quorate: {all: false}
      info: {1: {node_expected_votes: 4}}
      callbacks: {service: [nodelist, {quorum: {quorate: false}}]}
  - start: 4
    expect: {quorate: {all: true}}
---
scenario: power-loss-allow-downscale
description: With allow_downscale, two of three nodes become quorate without the third after a power loss.
cluster: {nodes: 3, quorum: {allow_downscale: 1}}
steps:
  - start: all
  - crash: all
  - start: [1, 2]
  - trackstart: {node: 1, client: service, flags: [CURRENT, CHANGES]}
    expect:
      quorate: {all: true}
      callbacks: {service: [nodelist, {quorum: {quorate: true}}]}
---
scenario: power-loss-device
description: After a power loss, one node of two becomes quorate alone when qnetd votes for it.
cluster:
  nodes: 2
  quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}
  qnetd: true
steps:
  - start: all
  - crash: all
  - start: 2
  - trackstart: {node: 2, client: service, flags: [CURRENT, CHANGES]}
    expect:
      quorate: {2: true}
      callbacks: {service: [nodelist, {quorum: {quorate: true}}]}
