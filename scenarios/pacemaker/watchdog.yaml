scenario: pacemaker-watchdog-without-disks
description: There is no fence device. Before another node takes over, the sbd watchdog resets the node whose database cannot be stopped, and later the node whose corosync dies.
tags: [programs]
cluster: {nodes: 3}
pacemaker: {cib: watched.xml, agents: stand-ins}
steps:
  - start: {nodes: all, together: true}
    expect: {resources: {database: [1]}}
  - fail: {resource: database, action: stop, times: cleanup}
  - fail: {resource: database, action: hang}
  - wait: 60s
    expect: {resources: {database: [2]}, never_twice: [database]}
  - kill: 2
  - wait: 60s
    expect: {resources: {database: [1]}, never_twice: [database]}
