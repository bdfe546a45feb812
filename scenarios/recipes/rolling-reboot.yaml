scenario: rolling-reboot
description: Each node is rebooted in turn for an update. The cluster keeps quorum throughout.
tags: [recipes]
cluster: {nodes: [db1, db2, db3]}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - restart: {node: [db2, db3], down: 2m}
    expect:
      always: {quorate: {others: true}}
      callbacks_exclude: {app: [quorum: {quorate: false}]}
      quorate: true
  - crash: db1
    expect: {always: {quorate: {others: true}}}
  - start: db1
    expect: {quorate: {all: true}, always: {quorate: {db2: true, db3: true}}}
