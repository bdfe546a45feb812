scenario: loss-during-a-delayed-call
cluster: {nodes: 3}
programs:
  app:
    node: 1
    run: while :; do if corosync-quorumtool -s >/dev/null; then echo serving; else echo suspended; fi; sleep 2; done
    client_rules: 5s
needs_quorum: {program: app, from: serving, until: suspended, within: 5s, resumes: true}
steps:
  - start: all
  - run: app
  - wait: 1s
  - fault: {program: app, library: votequorum, call: getinfo, delay: 2s}
    expect: {within: 5s, delayed: app}
  - stop: [2, 3]
  - wait: 10s
  - start: [2, 3]
  - wait: 10s
