# The checker verifies the order between connections (rule newest-first); a
# scenario's callbacks are listed by client.
scenario: flags-several-trackers-come-and-go
description: Trackers on one daemon that stop, restart, finalize or die do not affect the others, which each get every change once, with their own context.
tags: [flags, several-trackers, trackstop, finalize, kill, no-connection]
cluster:
  nodes: 3
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: first, context: 1, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: second, context: 2, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: third, context: 3, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: fourth, context: 4, flags: [CHANGES_ONLY]}
  - trackstart: {node: 1, client: fifth, context: 5, flags: [CHANGES_ONLY]}
  - name: the oldest stops
    trackstop: {node: 1, client: first}
    expect: {reply: OK}
  - start: 3
    expect:
      callbacks: {first: []}
      callbacks_include:
        second: [nodelist: {context: 2, members: [1, 2, 3]}, quorum: {context: 2}]
        third: [nodelist: {context: 3, members: [1, 2, 3]}, quorum: {context: 3}]
        fourth: [nodelist: {context: 4, members: [1, 2, 3]}, quorum: {context: 4}]
        fifth: [nodelist: {context: 5, members: [1, 2, 3]}, quorum: {context: 5}]
  - name: one in the middle finalizes without trackstop
    finalize: {node: 1, client: third}
    expect: {reply: OK}
  - name: another one is killed
    kill: {node: 1, client: fourth}
  - name: the oldest tracks again and is now the newest
    trackstart: {node: 1, client: first, context: 6, flags: [CHANGES_ONLY]}
    expect: {reply: OK, callbacks: {first: []}}
  - crash: 3
    expect:
      callbacks:
        first: [nodelist: {context: 6, members: [1, 2]}, quorum: {context: 6, quorate: true}]
        second: [nodelist: {context: 2, members: [1, 2]}, quorum: {context: 2, quorate: true}]
        third: []
        fourth: []
        fifth: [nodelist: {context: 5, members: [1, 2]}, quorum: {context: 5, quorate: true}]
  - trackstop: {node: 1, client: third}
    expect: {reply: BAD_HANDLE}
  - name: the newest stops
    trackstop: {node: 1, client: first}
    expect: {reply: OK}
  - setexpected: {node: 2, client: admin, votes: 2}
    expect:
      callbacks:
        first: []
        second: [expected_votes: {context: 2, expected_votes: 2}]
        third: []
        fourth: []
        fifth: [expected_votes: {context: 5, expected_votes: 2}]
