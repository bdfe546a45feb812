scenario: pacemaker-three-nodes
description: The node with the primary copy of the data is isolated and fenced, starts again, and later crashes. The web server follows the primary, and nothing runs twice.
tags: [programs]
cluster: {nodes: 3}
pacemaker: {cib: web.xml, fencing: votesim}
steps:
  - start: {nodes: all, together: true}
    expect: {resources: {address: [3], server: [3], data: all}, never_twice: [address, server]}
  - partition: [[1, 2], [3]]
    expect: {resources: {address: [1], server: [1], data: [1, 2]}, never_twice: [address, server, data]}
  # Node 3 stays off until the network has healed. After a reboot it would elect itself DC. When two DCs meet,
  # Pacemaker 2.1.5 can apply a late status update of the old DC, which leaves the fenced node pending.
  - heal: all
  - start: 3
    expect: {resources: {address: [3], server: [3], data: all}, never_twice: [address, server, data]}
  - crash: 3
    expect: {resources: {address: [1], server: [1], data: [1, 2]}, never_twice: [address, server, data]}
---
scenario: pacemaker-commands
description: An administrator moves a resource, stops its new node for maintenance, and checks the cluster status.
tags: [programs]
cluster: {nodes: 3}
pacemaker: {cib: database.xml, fencing: votesim}
steps:
  - start: {nodes: all, together: true}
    expect: {resources: {database: [1]}}
  - run: {node: 2, command: crm_resource --resource database --move --node node3}
    expect: {exit: 0, resources: {database: [3]}, never_twice: [database]}
  - stop: 3
    expect: {resources: {database: [1]}, never_twice: [database]}
  - run: {node: 1, command: crm_mon --one-shot}
    expect: {output: ["Online: [ node1 node2 ]", "OFFLINE: [ node3 ]", "database (ocf:pacemaker:Dummy): Started node1"]}
