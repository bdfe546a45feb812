scenario: probe-beside-another-daemon
tags: [probe]
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: sh watch.sh, client_rules: 5s}
  store: {node: all, boot: true, ready_after: 5s, run: sleep 2; echo ready; exec sleep infinity}
needs_quorum: {program: app, from: works, until: waits, within: 5s, holders: all}
steps:
  - start: all
  - wait: 10s
  - crash: 1
  - start: 1
  - wait: 10s
---
scenario: overlapping-changes-on-knet
cluster: {nodes: 3}
totem: {transport: knet}
programs:
  app: {node: 1, run: sh watch.sh}
steps:
  - start: [1, 2]
  - run: app
  - wait: 3s
  - start: 3
  - {stop: 2, after: 1s}
  - wait: 10s
  - pause: 3
  - resume: 3
  - wait: 5s
    expect: {output: {app: [works]}}
---
scenario: multicast-after-a-cut
cluster: {nodes: 5}
programs:
  app: {node: 2, run: /usr/bin/python3 -uS multicast.py}
steps:
  - start: all
  - run: app
  - wait: 2s
  - partition: [[1, 2], [3, 4, 5]]
  - {signal: {app: USR1}, after: 10ms}
  - wait: 10s
    expect: {output: {app: [delivered]}}
  - heal: all
