scenario: refused-two-node-and-device
description: two_node and a quorum device are mutually exclusive (votequorum(5)). The daemon exits before it serves any client.
tags: [errors, refused, H7]
cluster: {nodes: 2, quorum: {two_node: 1, device: {model: net, votes: 1}}}
steps:
  - start: all
    expect:
      refused:
        1: "two_node and quorum device cannot be configured at the same time!"
        2: "two_node and quorum device cannot be configured at the same time!"
  - initialize: {node: 1, client: a}
    expect: {reply: LIBRARY}
---
scenario: refused-device-with-feature
description: A quorum device is incompatible with last_man_standing, auto_tie_breaker and allow_downscale (votequorum(5), hazard H7). The error names the option.
tags: [errors, refused, H7]
matrix:
  feature: [last_man_standing, auto_tie_breaker, allow_downscale]
cluster: {nodes: 4, quorum: {"${feature}": 1, device: {model: net, votes: 1}}}
steps:
  - start: 1
    expect: {refused: {1: "quorum.device is not compatible with ${feature}"}}
---
scenario: refused-device-names-last-man-first
description: With a device, auto_tie_breaker and last_man_standing all set, the error names last_man_standing, the first check that fails.
tags: [errors, refused]
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, last_man_standing: 1, allow_downscale: 1, device: {model: net, votes: 1}}}
steps:
  - start: 1
    expect: {refused: {1: "quorum.device is not compatible with last_man_standing"}}
---
scenario: refused-two-node-before-the-rest
description: The conflict between two_node and a device is checked before any other option.
tags: [errors, refused]
cluster: {nodes: 2, quorum: {two_node: 1, auto_tie_breaker: 1, last_man_standing: 1, device: {model: net, votes: 1}}}
steps:
  - start: 1
    expect: {refused: {1: "two_node and quorum device cannot be configured"}}
---
scenario: refused-odd-atb-lms
description: An odd-sized cluster without wait_for_all cannot use auto_tie_breaker, and the daemon refuses to start if last_man_standing is also set. Only the nodelist's votes decide whether the size is odd.
tags: [errors, refused, H8]
matrix:
  nodes: [3, [{nodeid: 1, quorum_votes: 2}, {nodeid: 2}], [{nodeid: 1, quorum_votes: 2}, {nodeid: 2, quorum_votes: 2}, {nodeid: 3}]]
  expected_votes: [0, 4]
cluster:
  nodes: "${nodes}"
  quorum: {auto_tie_breaker: 1, last_man_standing: 1, expected_votes: "${expected_votes}"}
steps:
  - start: 1
    expect: {refused: {1: "auto_tie_breaker & last_man_standing not available in odd sized cluster"}}
---
scenario: refused-device-votes-missing
description: If expected_votes is set, the device's votes must be set too; otherwise it is unclear whether expected_votes includes them.
tags: [errors, refused]
cluster: {nodes: 2, quorum: {expected_votes: 3, device: {model: net}}}
steps:
  - start: 1
    expect: {refused: {1: "quorum.device.votes must be specified when quorum.expected_votes is set"}}
---
scenario: refused-device-votes-uneven
description: The default of N-1 device votes applies only if every node has one vote. Otherwise the device's votes must be set.
tags: [errors, refused]
matrix:
  votes: [0, 2]
cluster: {nodes: [{nodeid: 1, quorum_votes: "${votes}"}, {nodeid: 2}], quorum: {device: {model: net}}}
steps:
  - start: 1
    expect: {refused: {1: "quorum.device.votes must be specified when not all nodes votes 1"}}
---
scenario: refused-device-votes-too-high
description: The device's votes must leave at least two expected votes for the nodes.
tags: [errors, refused]
matrix:
  expected: [2, 3]
  votes: [2, 3]
cluster: {nodes: 3, quorum: {expected_votes: "${expected}", device: {model: net, votes: "${votes}"}}}
steps:
  - start: 1
    expect: {refused: {1: "quorum.device.votes is too high or expected_votes is too low"}}
---
scenario: refused-without-votes
description: Without a nodelist and without expected_votes a daemon cannot calculate quorum. (3.1.7 exits even earlier, because the local host's name is missing.)
tags: [errors, refused]
cluster: {nodes: 3, nodelist: false}
steps:
  - start: 1
    expect: {refused: {1: "nodelist or quorum.expected_votes must be configured"}}
---
scenario: refused-when-not-in-the-nodelist
description: A node that a reload has removed does not find itself in the nodelist, and exits before votequorum starts.
tags: [errors, refused]
cluster: {nodes: 3}
steps:
  - start: [1, 2]
  - reload: {nodes: 2}
  - start: 3
    expect: {refused: {3: No valid name found for local host}}
