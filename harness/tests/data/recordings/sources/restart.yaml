scenario: paused-device
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
programs:
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: watch
  - qdevice_pause: 2
  - qdevice_resume: 2
  - restart: qnetd
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: rolling-restart
cluster: {nodes: 3}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 3, run: [sh, watch.sh]}
steps:
  - start: all
  - run: monitor
  - run: watch
  - restart: [2, 3]
  - restart: {node: 2, down: 20s}
  - kill: 2
    expect: {members: {1: [1, 3]}}
  - repeat: {times: 2, steps: [{start: 2}, {stop: 2}]}
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
