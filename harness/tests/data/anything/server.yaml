scenario: the-server-of-quorum-devices
description: When two nodes are partitioned, the real corosync-qnetd keeps the one that can reach it quorate.
tags: [programs, program-running]
cluster:
  nodes: 2
  qnetd: false
  quorum:
    device: {model: net, votes: 1, net: {host: arbiter.example, algorithm: ffsplit, tls: off}}
programs:
  server: {node: qnetd, run: "mkdir -p /run/corosync-qnetd; exec corosync-qnetd -f -s off"}
  one: {node: 1, run: corosync-qdevice -f}
  two: {node: 2, run: corosync-qdevice -f}
steps:
  - start: all
  - run: server
  - run: one
  - run: two
  - wait: 10s
  - run: {node: qnetd, command: "hostname; corosync-qnetd-tool -l"}
    expect: {output: [qnetd, "Client address: ::ffff:10.0.0.1", "Vote: ACK (ACK)"]}
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Total votes: 3", "Flags: Quorate Qdevice"]}
  - partition: [[1], [2, qnetd]]
  - wait: 20s
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {exit: 2, output: ["Quorate: No"]}
  - run: {node: 2, command: corosync-quorumtool -s}
    expect: {output: ["Quorate: Yes"]}
  - heal: all
  - wait: 20s
  - crash: qnetd
    expect: {exit: {server: 137}}
  - wait: 20s
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - start: qnetd
  - run: server
  - wait: 20s
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
