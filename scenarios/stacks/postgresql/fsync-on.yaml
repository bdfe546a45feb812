scenario: postgresql-fsync-on-keeps-commits
description: The server loses power, and with it all that it has not flushed. Every acknowledged commit is in its log.
tags: [programs, stack]
requires:
  postgresql: /usr/lib/postgresql/*/bin/initdb
cluster: {nodes: 2, writeback: never}
programs:
  server: {node: 1, user: postgres, run: sh server.sh on, boot: true}
  client: {node: 2, run: sh client.sh write node1}
steps:
  - start: all
    expect: {within: 1m, output: {server: [ready to accept connections]}}
  - run: client
  - wait: 10s
    expect: {output: {client: [acknowledged]}}
  - crash: {node: 1, unsynced: lost}
  - start: 1
    expect: {within: 1m, output: {server: [ready to accept connections]}}
  - run: {node: 2, command: sh client.sh check node1}
    expect: {output: [none lost], exit: 0}
