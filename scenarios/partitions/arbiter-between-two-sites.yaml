scenario: arbiter-between-two-sites
description: The link between two sites fails, and both still reach the arbiter. The arbiter stays with one site, and the other loses quorum. After the network heals, the sites merge again.
tags: [undecided] # the arbiter can stay with either site
simulated_only: real daemons keep failing to form a ring while the arbiter reaches two sites that do not reach each other
cluster: {nodes: [db1, db2, db3, db4, arbiter]}
choices: {} # the outcome in which the arbiter stays with the first site
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - partition: [[db1, db2, arbiter], [db3, db4, arbiter]]
    expect:
      split_brain: false
      quorate: {db3: false, db4: false, others: true}
      members: {arbiter: [db1, db2, arbiter], db3: [db3, db4]}
      callbacks: {app: [nodelist: {members: [db1, db2, arbiter]}, quorum: {quorate: true}]}
  - heal
  - link: {between: [[db1, db2], [db3, db4]], latency: 50ms}
  - crash: db4
    expect:
      quorate: {all: true}
      members: [db1, db2, db3, arbiter]
