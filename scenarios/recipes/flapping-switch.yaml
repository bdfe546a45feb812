scenario: flapping-switch
description: A switch repeatedly drops one node for half a second. That is too short for the cluster to notice. A longer outage makes that node inquorate until the network heals.
tags: [recipes]
cluster: {nodes: [db1, db2, db3]}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - repeat:
      times: 5
      steps:
        - partition: [[db1], [db2, db3]]
        - heal: all
          after: 500ms
    expect: {always: {quorate: {all: true}}}
  - wait: 5s
    expect: {always: {quorate: {all: true}}}
  - partition: [[db1], [db2, db3]]
    expect: {quorate: {db1: false, db2: true, db3: true}}
  - heal: all
    expect: {quorate: {all: true}}
