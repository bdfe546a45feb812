scenario: programs-clients-of-libvotequorum
description: Two unmodified clients, in C and in Python, go through a partition and a corosync shutdown on their node.
tags: [programs]
cluster: {nodes: 3}
programs:
  c: {node: 3, run: "cc poll.c -lvotequorum -o /run/poll && exec /run/poll"}
  python: {node: 3, run: [python3, track.py]}
steps:
  - start: all
  - run: c
    expect: {output: {c: ["quorate: working, 3 members"]}}
  - run: python
    expect: {output: {python: ["quorate with 1 2 3"]}}
  - partition: [[1, 2], [3]]
    expect: {output: {c: ["quorum lost: stopped, 1 members"], python: ["not quorate with 3"]}}
  - heal: all
    expect: {output: {c: ["quorate: working, 3 members"], python: ["quorate with 1 2 3"]}}
  - stop: 3
    expect: {output: {c: ["corosync is gone"]}, exit: {python: 0}}
  - start: 3
  - wait: 1s
    expect: {output: {c: ["quorate: working, 3 members"]}}
---
scenario: programs-quorumtool
description: corosync-quorumtool on both sides of a partition.
tags: [programs]
cluster: {nodes: 3}
steps:
  - start: all
  - partition: [[1, 2], [3]]
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {exit: 0, output: ["Quorate: Yes", "Total votes: 2"]}
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {exit: 2, output: ["Quorate: No", "Activity blocked"]}
