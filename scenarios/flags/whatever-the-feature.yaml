# Ten flag values on one daemon, through every kind of membership change: no feature changes what they mean.
scenario: flags-whatever-the-feature
description: Ten flag values keep their meaning through joins, crashes, stops, partitions, pauses and restarts, whichever feature is on.
tags: [flags, several-trackers, auto_tie_breaker, qdevice, H2]
matrix:
  case:
    - {feature: none, quorum: {}}
    - {feature: wait_for_all, quorum: {wait_for_all: 1}}
    - {feature: last_man_standing, quorum: {last_man_standing: 1}}
    - {feature: allow_downscale, quorum: {allow_downscale: 1}}
    - {feature: expected_votes_tracking, quorum: {expected_votes_tracking: 1}}
    - {feature: auto_tie_breaker, quorum: {auto_tie_breaker: 1}}
    - {feature: tie-breaker-lowest, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: lowest}}
    - {feature: tie-breaker-highest, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: highest}}
    - {feature: tie-breaker-list, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: "2 1"}}
    - {feature: unregistered-device, quorum: {device: {model: net, votes: 1}}}
cluster:
  nodes: 4
  quorum: "${case.quorum}"
steps:
  - start: [1, 2, 3]
  - trackstart: {node: 1, client: f0, flags: []}
  - trackstart: {node: 1, client: f1, flags: [CURRENT]}
  - trackstart: {node: 1, client: f2, flags: [CHANGES]}
  - trackstart: {node: 1, client: f3, flags: [CURRENT, CHANGES]}
  - trackstart: {node: 1, client: f4, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: f5, flags: [CURRENT, CHANGES_ONLY]}
  - trackstart: {node: 1, client: f6, flags: [CHANGES, CHANGES_ONLY]}
  - trackstart: {node: 1, client: f7, flags: [CURRENT, CHANGES, CHANGES_ONLY]}
  - trackstart: {node: 1, client: other, flags: 8}
  - trackstart: {node: 1, client: all, flags: 4294967295}
  - start: 4
    expect:
      callbacks: &silent {f0: [], f1: [], other: []}
      callbacks_include: {f2: &told1 [nodelist: {members: [1, 2, 3, 4]}, quorum: {}], f3: *told1, f4: *told1, f5: *told1, f6: *told1, f7: *told1, all: *told1}
  - crash: 4
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told2 [nodelist: {members: [1, 2, 3]}, quorum: {}], f3: *told2, f4: *told2, f5: *told2, f6: *told2, f7: *told2, all: *told2}
  - start: 4
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told3 [nodelist: {members: [1, 2, 3, 4]}, quorum: {}], f3: *told3, f4: *told3, f5: *told3, f6: *told3, f7: *told3, all: *told3}
  - stop: 4
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told4 [nodelist: {members: [1, 2, 3]}, quorum: {}], f3: *told4, f4: *told4, f5: *told4, f6: *told4, f7: *told4, all: *told4}
  - partition: [[1, 2], [3]]
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told5 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told5, f4: *told5, f5: *told5, f6: *told5, f7: *told5, all: *told5}
  - heal: all
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told6 [nodelist: {members: [1, 2, 3]}, quorum: {}], f3: *told6, f4: *told6, f5: *told6, f6: *told6, f7: *told6, all: *told6}
  - pause: 3
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told7 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told7, f4: *told7, f5: *told7, f6: *told7, f7: *told7, all: *told7}
  - resume: 3
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told8 [nodelist: {members: [1, 2, 3]}, quorum: {}], f3: *told8, f4: *told8, f5: *told8, f6: *told8, f7: *told8, all: *told8}
  - crash: 3
  - name: restart before the crash is detected
    start: 3
    settle: false
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told9 [nodelist: {members: [1, 2, 3]}, quorum: {}], f3: *told9, f4: *told9, f5: *told9, f6: *told9, f7: *told9, all: *told9}
  - crash: [2, 3]
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told10 [nodelist: {members: [1]}, quorum: {}], f3: *told10, f4: *told10, f5: *told10, f6: *told10, f7: *told10, all: *told10}
  - start: [2, 3]
    expect:
      callbacks: *silent
      callbacks_include:
        f2: &told11 [nodelist: {members: [1, 2, 3]}, quorum: {}]
        f3: *told11
        f4: *told11
        f5: *told11
        f6: *told11
        f7: *told11
        all: *told11
  - pause: 1
  - resume: 1
  - stop: 1
---
scenario: flags-whatever-the-feature-two-node
description: Ten flag values keep their meaning through joins, crashes, stops, partitions, pauses and restarts, with two_node.
tags: [flags, several-trackers, two_node, H3]
cluster:
  nodes: 2
  quorum: {two_node: 1}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: f0, flags: []}
  - trackstart: {node: 1, client: f1, flags: [CURRENT]}
  - trackstart: {node: 1, client: f2, flags: [CHANGES]}
  - trackstart: {node: 1, client: f3, flags: [CURRENT, CHANGES]}
  - trackstart: {node: 1, client: f4, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: f5, flags: [CURRENT, CHANGES_ONLY]}
  - trackstart: {node: 1, client: f6, flags: [CHANGES, CHANGES_ONLY]}
  - trackstart: {node: 1, client: f7, flags: [CURRENT, CHANGES, CHANGES_ONLY]}
  - trackstart: {node: 1, client: other, flags: 8}
  - trackstart: {node: 1, client: all, flags: 4294967295}
  - crash: 2
    expect:
      callbacks: &silent {f0: [], f1: [], other: []}
      callbacks_include: {f2: &told1 [nodelist: {members: [1]}, quorum: {}], f3: *told1, f4: *told1, f5: *told1, f6: *told1, f7: *told1, all: *told1}
  - start: 2
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told2 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told2, f4: *told2, f5: *told2, f6: *told2, f7: *told2, all: *told2}
  - stop: 2
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told3 [nodelist: {members: [1]}, quorum: {}], f3: *told3, f4: *told3, f5: *told3, f6: *told3, f7: *told3, all: *told3}
  - start: 2
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told4 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told4, f4: *told4, f5: *told4, f6: *told4, f7: *told4, all: *told4}
  - name: both sides stay quorate, which the manual calls a race (H3)
    partition: [[1], [2]]
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told5 [nodelist: {members: [1]}, quorum: {}], f3: *told5, f4: *told5, f5: *told5, f6: *told5, f7: *told5, all: *told5}
  - heal: all
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told6 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told6, f4: *told6, f5: *told6, f6: *told6, f7: *told6, all: *told6}
  - pause: 2
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told7 [nodelist: {members: [1]}, quorum: {}], f3: *told7, f4: *told7, f5: *told7, f6: *told7, f7: *told7, all: *told7}
  - resume: 2
    expect:
      callbacks: *silent
      callbacks_include: {f2: &told8 [nodelist: {members: [1, 2]}, quorum: {}], f3: *told8, f4: *told8, f5: *told8, f6: *told8, f7: *told8, all: *told8}
  - pause: 1
  - resume: 1
  - stop: 1
