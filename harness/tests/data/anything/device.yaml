scenario: a-quorum-device-and-its-server
description: The real corosync-qdevice on nodes 1 and 2 gets the vote of a real corosync-qnetd on node 4.
tags: [programs, program-running]
cluster: {corosync_conf: device.conf, qnetd: false}
programs:
  server: {node: 4, run: "mkdir -p /run/corosync-qnetd; exec corosync-qnetd -f -s off"}
  one: {node: 1, run: corosync-qdevice -f}
  two: {node: 2, run: corosync-qdevice -f}
steps:
  - start: all
  - run: server
  - run: one
  - run: two
  - wait: 10s
  - run: {node: 4, command: corosync-qnetd-tool -l}
    expect: {output: ["Node ID 1", "Client address: ::ffff:10.0.0.1", "Vote: ACK (ACK)", "Node ID 2"]}
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Total votes: 5", "1 1 A,V,NMW a"]}
  - partition: [[1, 2, 3], [4]]
  - wait: 20s
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Total votes: 3", "1 1 A,NV,NMW a"]}
  - heal: all
  - wait: 20s
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Total votes: 5", "1 1 A,V,NMW a"]}
