scenario: pacemaker-stop-and-fence
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: ../../../../../scenarios/pacemaker/database.xml, fencing: votesim}
steps:
  - start: all
  - stop: 1
    expect: {resources: {database: [2]}, never_twice: [database]}
  - start: 1
  - crash: 2
    expect: {resources: {database: [1]}, away: {max: 10s}}
---
scenario: failing-failover-time
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: ../../../../../scenarios/pacemaker/database.xml, fencing: votesim}
steps:
  - start: all
  - crash: 1
    expect: {resources: {database: [2]}, away: {max: 14s}}
