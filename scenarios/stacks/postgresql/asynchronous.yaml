scenario: postgresql-asynchronous-loses-commits
description: The primary is cut off and fenced, and the address moves to a standby. The old primary's last commits are lost.
tags: [programs, stack]
requires:
  postgresql: /usr/lib/postgresql/*/bin/initdb
  pacemaker: pacemakerd
  pacemaker-cli-utils: crm_attribute
  resource-agents: /usr/lib/ocf/resource.d/heartbeat/IPaddr2
  resource-agents-paf: /usr/lib/ocf/resource.d/heartbeat/pgsqlms
  iproute2: ip
cluster: {nodes: 3}
pacemaker: {cib: cib.xml, fencing: votesim}
programs:
  setup1: {node: 1, user: postgres, run: sh setup.sh asynchronous, boot: true}
  setup2: {node: 2, user: postgres, run: sh setup.sh asynchronous, boot: true}
  setup3: {node: 3, user: postgres, run: sh setup.sh asynchronous, boot: true}
  client1: {node: 1, run: sh client.sh write}
  client2: {node: 2, run: sh client.sh write}
steps:
  - start: {nodes: all, together: true}
    expect:
      within: 2m
      exit: {setup1: 0, setup2: 0, setup3: 0}
      resources: {database: all, address: [1]}
  - run: client1
  - run: client2
  - name: PAF promotes only standbys that its monitor has seen replicating, which takes one interval
    wait: 15s
    expect: {output: {client1: [acknowledged], client2: [acknowledged]}}
  - name: node 1 is fenced, and boots again
    isolate: 1
    expect:
      never_twice: [database, address]
      resources: {database: [2, 3]}
      output: {client2: [error, acknowledged]}
  - run: {node: 2, command: sh client.sh check}
    expect: {output: [none lost], exit: 0}
  - heal: all
  - name: the client of the old primary has lost commits
    run: {node: 1, command: sh client.sh check}
    expect: {output: ["of them lost"], exit: 1}
