scenario: patroni-keeps-commits
description: The primary crashes, a synchronous standby takes over, and the old primary returns as a standby. No commit is lost.
tags: [programs, stack]
requires:
  etcd-server: etcd
  patroni: patroni
  python3-etcd: /usr/lib/python3/dist-packages/etcd
  postgresql: /usr/lib/postgresql/*/bin/initdb
cluster: {nodes: 3}
programs:
  etcd1: {node: 1, run: sh ../etcd/server.sh, boot: true}
  etcd2: {node: 2, run: sh ../etcd/server.sh, boot: true}
  etcd3: {node: 3, run: sh ../etcd/server.sh, boot: true}
  patroni1: {node: 1, user: postgres, run: sh server.sh, boot: true}
  patroni2: {node: 2, user: postgres, run: sh server.sh}
  patroni3: {node: 3, user: postgres, run: sh server.sh}
  client: {node: 2, run: "sh ../postgresql/client.sh write 'node1,node2,node3 target_session_attrs=read-write'"}
steps:
  - start: {nodes: all, together: true}
    expect: {within: 1m, output: {patroni1: [the leader with the lock]}}
  - run: patroni2
  - run: patroni3
  - wait: 30s
    expect: {output: {patroni1: [Synchronous standby status assigned]}}
  - run: {node: 1, command: "psql -h node1 -U postgres -c 'CREATE TABLE writes (id uuid DEFAULT gen_random_uuid())'"}
    expect: {exit: 0}
  - run: client
  - wait: 10s
    expect: {output: {client: [acknowledged]}}
  - name: a standby takes over
    crash: 1
    expect: {within: 2m, output: {client: [error, acknowledged]}}
  - start: 1
    expect: {within: 2m, output: {patroni1: [following a leader]}}
  - run: {node: 2, command: "sh ../postgresql/client.sh check 'node1,node2,node3 target_session_attrs=read-write'"}
    expect:
      output: [none lost]
      exit: 0
  - expect: {exit: {etcd1: running, etcd2: running, etcd3: running, patroni1: running, patroni2: running, patroni3: running}}
