scenario: setexpected-during-a-join
description: A setexpected at the start of a sync overtakes the caller's nodeinfo. The joining node does not know the caller yet, and still notifies its tracker.
tags: [features, setexpected, undecided]
simulated_only: the call must come within the first rotation of the new ring
cluster: {nodes: 3}
choices: {} # the call must come at the start of the sync
steps:
  - start: [1, 3]
  - start: 2
  - trackstart: {node: 2, client: app, flags: [CHANGES_ONLY]}
    after: 150ms
  - setexpected: {node: 1, votes: 3}
    after: 2900050us
    expect: {reply: OK, callbacks_include: {app: [expected_votes: {expected_votes: 3}]}}
---
scenario: setvotes-during-a-join
description: A setvotes at the start of a sync overtakes the caller's nodeinfo. The joining node does not know the caller yet, and still takes its new votes, with which it is quorate early.
tags: [features, setvotes]
simulated_only: the call must come within the first rotation of the new ring
cluster: {nodes: 3}
steps:
  - start: all
  - crash: 2
  - start: 2
  - trackstart: {node: 2, client: app, flags: [CHANGES_ONLY]}
    after: 150ms
  - setvotes: {node: 1, of: 2, votes: 3}
    after: 2900050us
    expect: {reply: OK, quorate: {all: true}}
