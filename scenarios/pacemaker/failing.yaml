scenario: pacemaker-restarts-what-fails
description: The database fails. Its monitor detects this, and it restarts on the same node within one monitor interval.
tags: [programs]
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: database.xml, agents: stand-ins}
steps:
  - start: all
    expect: {resources: {database: [1]}}
  - fail: database
    expect: {resources: {database: [1]}, away: {database: {max: 15s}}}
---
scenario: pacemaker-gives-up-what-cannot-start
description: The database fails, and no node can start it until an administrator fixes the cause and runs a cleanup.
tags: [programs]
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: database.xml, agents: stand-ins}
steps:
  - start: all
  - fail: {resource: database, action: start, times: cleanup}
  - fail: database
    expect: {resources: {database: []}}
  # A cleanup clears the fail count before it removes the resource from the executor, and a start in between fails.
  - run: {node: 1, command: crm_attribute --name maintenance-mode --update true}
  - run: {node: 1, command: crm_resource --cleanup}
  - run: {node: 1, command: crm_attribute --name maintenance-mode --delete}
    expect: {resources: {database: [1]}}
