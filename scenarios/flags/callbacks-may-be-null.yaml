# votequorum_initialize(3) takes three callbacks. One that is NULL is not called;
# the others are delivered as usual, and its notifications do not block the queue.
scenario: flags-callbacks-may-be-null
description: A program may leave any of the three callbacks NULL, and still gets the others in order, whatever its flags.
tags: [flags, callbacks, null-callbacks]
matrix:
  flags: [2, 5, 7]
cluster:
  nodes: 3
steps:
  - start: all
  - trackstart: {node: 1, client: all, context: 1, flags: "${flags}"}
    expect: {reply: OK, callbacks: {all: [nodelist, quorum]}}
  - trackstart: {node: 1, client: list, context: 2, flags: "${flags}", callbacks: [nodelist]}
    expect: {reply: OK, callbacks: {list: [nodelist: {context: 2}]}}
  - trackstart: {node: 1, client: quorum, context: 3, flags: "${flags}", callbacks: [quorum]}
    expect: {reply: OK, callbacks: {quorum: [quorum: {context: 3}]}}
  - trackstart: {node: 1, client: votes, context: 4, flags: "${flags}", callbacks: [expected_votes]}
    expect: {reply: OK, callbacks: {votes: []}}
  - trackstart: {node: 1, client: none, context: 5, flags: "${flags}", callbacks: []}
    expect: {reply: OK, callbacks: {none: []}}
  - trackstart: {node: 1, client: pair, context: 6, flags: "${flags}", callbacks: [nodelist, expected_votes]}
    expect: {reply: OK, callbacks: {pair: [nodelist: {context: 6}]}}
  - crash: 3
    expect:
      callbacks:
        all: [nodelist: {context: 1, members: [1, 2]}, quorum: {context: 1, quorate: true}]
        list: [nodelist: {context: 2, members: [1, 2]}]
        quorum: [quorum: {context: 3, quorate: true}]
        votes: []
        none: []
        pair: [nodelist: {context: 6, members: [1, 2]}]
  - setexpected: {node: 2, client: admin, votes: 2}
    expect:
      callbacks:
        all: [expected_votes: {context: 1, expected_votes: 2}]
        list: []
        quorum: []
        votes: [expected_votes: {context: 4, expected_votes: 2}]
        none: []
        pair: [expected_votes: {context: 6, expected_votes: 2}]
  - name: a client without callbacks is still a tracker
    trackstop: {node: 1, client: none}
    expect: {reply: OK}
  - stop: 2
    expect:
      callbacks:
        all: [nodelist, quorum: {quorate: false}]
        list: [nodelist]
        quorum: [quorum: {quorate: false}]
        votes: []
        none: []
        pair: [nodelist]
