scenario: client-slow
description: A client that takes two seconds to wake up gets all pending callbacks at once, in order. getinfo is more current than its queue.
tags: [clients, queue]
cluster: {nodes: 3}
totem: {transport: udpu, token: 200ms, token_coefficient: 0ms} # knet cannot ping often enough for this token
steps:
  - start: all
  - trackstart: {node: 1, client: slow, slow: 2s, flags: [CHANGES_ONLY], context: 1}
  - crash: 3
    expect: {callbacks: {slow: [{nodelist: {members: [1, 2]}}, {quorum: {quorate: true}}]}}
  - crash: 2
    expect: {callbacks: {slow: []}}
  - name: getinfo shows the change at once; the callbacks arrive two seconds late
    after: 1s
    getinfo: {node: 1, client: slow, of: 0}
    expect:
      reply: {error: OK, total_votes: 1, flags: []}
      callbacks: {slow: [{nodelist: {context: 1, members: [1]}}, {quorum: {context: 1, quorate: false}}]}
---
scenario: client-slow-sees-the-past
description: Two changes that occur while a slow client sleeps are delivered together and in order, the outdated membership first.
tags: [clients, queue]
cluster: {nodes: 3}
totem: {transport: udpu, token: 200ms, token_coefficient: 0ms} # knet cannot ping often enough for this token
steps:
  - start: all
  - trackstart: {node: 1, client: slow, slow: 5s, flags: [CHANGES_ONLY], context: 1}
  - crash: 3
  - crash: 2
    after: 1s
    expect:
      callbacks:
        slow:
          - nodelist: {context: 1, members: [1, 2]}
          - quorum: {context: 1, quorate: true, nodes: {1: member, 2: member, 3: dead}}
          - nodelist: {context: 1, members: [1]}
          - quorum: {context: 1, quorate: false, nodes: {1: member, 2: dead, 3: dead}}
