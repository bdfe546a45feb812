scenario: rolling-restart
description: Two nodes restart one after the other, each down for two minutes, and then the third restarts. The whole sequence runs twice. The running nodes keep quorum throughout.
cluster: {nodes: [db1, db2, db3]}
steps:
  - start: all
  - repeat:
      times: 2
      steps:
        - trackstart: {node: db1, client: app, flags: [CHANGES_ONLY]}
        - restart: {node: [db2, db3], down: 2m}
          expect:
            quorate: {all: true}
            callbacks_include:
              app:
                - nodelist: {members: [db1, db3]}
                - quorum: {quorate: true, nodes: {db1: member, db2: dead, db3: member}}
                - nodelist: {members: [db1, db2, db3]}
                - nodelist: {members: [db1, db2]}
                - quorum: {quorate: true, nodes: {db1: member, db2: member, db3: dead}}
                - nodelist: {members: [db1, db2, db3]}
        - restart: db1
    expect: {quorate: {all: true}, members: [db1, db2, db3]}
---
scenario: rolling-restart-of-five
description: All five nodes restart in turn. The others stay quorate, and a client is never notified otherwise, even when its own node stops last.
cluster: {nodes: 5}
steps:
  - start: all
  - trackstart: {node: 5, client: app}
  - restart: all
    expect:
      always: {quorate: {others: true}}
      callbacks_exclude: {app: [quorum: {quorate: false}]}
      callbacks_last: {app: [quorum: {quorate: true}]}
