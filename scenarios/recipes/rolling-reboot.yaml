scenario: rolling-reboot
description: Each node is rebooted in turn for an update. The cluster keeps quorum throughout.
tags: [recipes]
cluster: {nodes: [db1, db2, db3]}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - restart: {node: db2, down: 2m}
    expect: {quorate: {db1: true, db2: true, db3: true}, always: {quorate: {db1: true, db3: true}}}
  - restart: {node: db3, down: 2m}
    expect: {quorate: {all: true}, always: {quorate: {db1: true, db2: true}}}
  - crash: db1
    expect: {always: {quorate: {db2: true, db3: true}}}
  - start: db1
    expect: {quorate: {all: true}, always: {quorate: {db2: true, db3: true}}}
