scenario: galera-keeps-acknowledged-writes
description: An isolated member refuses writes, a crashed one catches up, and no acknowledged write is lost.
tags: [programs, stack]
requires: {mariadb-server: mariadbd, galera-4: /usr/lib/galera/libgalera_smm.so, rsync: rsync, iproute2: ss}
cluster: {nodes: 3}
programs:
  db1: {node: 1, run: sh server.sh, boot: true}
  db2: {node: 2, run: sh server.sh, boot: true}
  db3: {node: 3, run: sh server.sh, boot: true}
  client1: {node: 1, run: sh client.sh write}
  client2: {node: 2, run: sh client.sh write}
steps:
  - start: 1
    expect: {within: 1m, output: {db1: [ready for connections]}}
  - run: {node: 1, command: mariadb -e 'CREATE DATABASE example; CREATE TABLE example.writes (id CHAR(36) PRIMARY KEY)'}
    expect: {exit: 0}
  - start: 2
    expect: {within: 1m, output: {db2: [Synchronized with group]}}
  - start: 3
    expect: {within: 1m, output: {db3: [Synchronized with group]}}
  - run: client1
  - run: client2
  - wait: 3s
    expect: {output: {client1: [acknowledged], client2: [acknowledged]}}
  - isolate: 1
    expect: {within: 30s, output: {db1: [NON_PRIM], client1: [ERROR]}}
  - name: the majority accepts writes
    wait: 3s
    expect: {output: {client2: [acknowledged]}}
  - heal: all
    expect: {within: 1m, output: {client1: [acknowledged]}}
  - crash: 3
  - wait: 5s
    expect: {output: {client2: [acknowledged]}}
  - start: 3
    expect: {within: 1m, output: {db3: [Synchronized with group]}}
  - run: {node: 1, command: sh client.sh check}
    expect: {output: [none lost], exit: 0}
  - run: {node: 2, command: sh client.sh check}
    expect: {output: [none lost], exit: 0}
