scenario: history-11-quorum-without-new-ring
description: Quorum that is gained or lost without a membership change is reported, without a nodelist callback (in 2012 no callback was sent).
tags: [regression, setvotes, setexpected]
cluster: {nodes: 4}
steps:
  - start: [1, 2]
    expect: {quorate: {1: false, 2: false}}
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - setvotes: {node: 1, client: op, of: 2, votes: 3}
    expect: {reply: OK, quorate: {1: true, 2: true}, callbacks: {b: [{quorum: {context: 2, quorate: true, nodes: [[1, member], [2, member]]}}]}}
---
scenario: history-11-quorum-by-setexpected
description: An administrator lowers expected votes in an inquorate partition, which becomes quorate and is notified (hazard H9 if the other nodes are running).
tags: [regression, setexpected]
cluster: {nodes: 5}
steps:
  - start: [1, 2]
  - trackstart: {node: 2, client: b, flags: [CHANGES], context: 2}
  - setexpected: {node: 1, client: op, votes: 2}
    expect:
      reply: OK
      quorate: {1: true, 2: true}
      callbacks_include: {b: [{expected_votes: {context: 2, expected_votes: 2}}, {quorum: {context: 2, quorate: true}}]}
