scenario: busy-services
description: Clients of cpg, cmap and cfg keep working while a node restarts. Each seed gives another mix of their calls.
tags: [daemons]
matrix: {mix: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]}
cluster: {nodes: 3}
totem: {token: 1s}
workload: {seed: "${mix}", messages: 10, calls: 10}
steps:
  - start: all
  - restart: 2
  - wait: 1s
    expect: {quorate: true, members: [1, 2, 3]}
---
scenario: busy-services-across-faults
description: Process groups split and merge with their ring, and lose the processes of a node that libcfg ends.
tags: [daemons]
matrix: {mix: [1, 2]}
cluster: {nodes: 3}
totem: {token: 1s}
workload: {seed: "${mix}", clients: 10}
steps:
  - start: all
  - isolate: 1
  - heal: all
    expect: {members: [1, 2, 3]}
  - kill: {node: 3, by: 1}
    expect: {members: [1, 2]}
  - stop: {nodes: 2, via: force}
    expect: {quorate: false, members: [1]}
