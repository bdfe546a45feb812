scenario: config-version-at-the-first-ring
description: When two nodes first meet, the one with the lower config_version exits, whichever has started first.
tags: [daemons]
matrix: {newer: [1, 2]}
cluster: {nodes: 2, overrides: {"${newer}": {config_version: 5}}}
totem: {token: 1s, config_version: 4}
steps:
  - start: 1
  - start: 2
  - wait: 3s
    expect: {members: {"${newer}": ["${newer}"]}}
---
scenario: config-version-after-a-reload
description: A node that has missed a reload cannot join, and the others stay.
tags: [daemons]
cluster: {nodes: 3}
totem: {token: 1s, config_version: 4}
steps:
  - start: [1, 2]
  - reload: {on: [1, 2], totem: {token: 1s, config_version: 5}}
  - start: 3
    expect: {within: 15s, members: {1: [1, 2]}}
  - wait: 5s
    expect: {members: {1: [1, 2], 2: [1, 2]}}
