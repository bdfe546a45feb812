scenario: a-standby-follows-its-primary
description: PostgreSQL replicates from node 1 to node 2. The standby falls behind in a partition and catches up when it heals.
tags: [programs, program-running]
cluster: {nodes: 2}
programs:
  primary: {node: 1, user: postgres, run: sh primary.sh}
  standby: {node: 2, user: postgres, run: sh standby.sh}
steps:
  - start: all
  - run: primary
  - wait: 5s
  - run: standby
  - wait: 5s
  - run: {node: 1, user: postgres, command: "psql -qh /tmp -c 'create table t (n int); insert into t values (1)' postgres"}
  - wait: 1s
  - run: {node: 2, user: postgres, command: "psql -Ath /tmp -c 'select n from t' postgres"}
    expect: {output: ["1"]}
  - partition: [[1], [2]]
  - run: {node: 1, user: postgres, command: "psql -qh /tmp -c 'insert into t values (2)' postgres"}
  - wait: 5s
  - run: {node: 2, user: postgres, command: "psql -Ath /tmp -c 'select count(*) from t' postgres"}
    expect: {output: ["1"]}
  - heal: all
  - wait: 60s
  - run: {node: 2, user: postgres, command: "psql -Ath /tmp -c 'select count(*) from t' postgres"}
    expect: {output: ["2"]}
