scenario: pacemaker-two-nodes-without-fencing
description: The network between two nodes fails. Without fencing, the second node also starts the database, which runs twice until the network heals.
tags: [programs, H3]
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: database.xml}
steps:
  - start: all
    expect: {resources: {database: [1]}}
  - partition: [[1], [2]]
    expect: {resources: {database: [1, 2]}}
  - heal: all
    expect: {resources: {database: [1]}}
---
scenario: pacemaker-two-nodes-with-fencing
description: The same with fencing. One node fences the other before it starts anything, and the database never runs twice.
tags: [programs]
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: database.xml, fencing: votesim}
steps:
  - start: all
    expect: {resources: {database: [1]}}
  - partition: [[1], [2]]
    expect: {resources: {database: [1]}, never_twice: [database]}
  - heal: all
    expect: {resources: {database: [1]}, never_twice: [database]}
  - crash: 1
    expect: {resources: {database: [2]}, never_twice: [database]}
