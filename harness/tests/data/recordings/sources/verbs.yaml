# What each release records (see ../README.md). Scenarios named failing-* fail on purpose.
scenario: stop-and-start
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 3
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - stop: 2
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 1"]}
  - start: [2, 3]
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: stop-under-a-client
cluster: {nodes: 3}
programs:
  monitor: {node: 3, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: monitor
  - run: watch
  - stop: 3
    expect: {output: {monitor: [CS_ERR_LIBRARY]}}
  - stop: {nodes: [2], wipe: true}
  - wait: 2s
    expect: {output: {watch: [waits]}}
  - start: all
  - wait: 2s
    expect: {output: {watch: [works]}, quorate: {all: true}}
---
scenario: crash-and-boot
cluster: {nodes: 3}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 2, run: [sh, watch.sh]}
steps:
  - start: {nodes: all, together: true}
  - run: monitor
  - run: watch
  - crash: 2
    expect: {exit: {watch: 137}, output: {monitor: ["Nodes: 2"]}}
  - start: 2
    expect: {output: {monitor: ["Nodes: 3"]}}
  - run: watch
  - wait: 2s
    expect: {output: {watch: [works]}}
---
scenario: pause-and-resume
cluster: {nodes: 3}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 3, run: [sh, watch.sh]}
steps:
  - start: all
  - run: monitor
  - run: watch
  - wait: 2s
  - pause: 3
    expect: {output: {monitor: ["Nodes: 2"]}}
  - resume: 3
    expect: {output: {monitor: ["Nodes: 3"]}}
  - wait: 2s
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: partition-and-link
cluster: {nodes: 3}
programs:
  monitor: {node: 3, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 3, run: [sh, watch.sh]}
steps:
  - start: all
  - run: monitor
  - run: watch
  - partition: [[1, 2], [3]]
    expect: {output: {monitor: ["Quorate: No"]}}
  - wait: 2s
  - heal: all
    expect: {output: {monitor: ["Quorate: Yes"]}}
  - link: {from: 1, to: 2, latency: 5ms}
  - link: {from: 2, to: 3, up: false}
  - heal: all
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: reacts-to-lost-quorum
cluster: {nodes: 3}
programs:
  rescue: {node: 3, run: "while corosync-quorumtool -s >/dev/null; do sleep 1; done; corosync-quorumtool -e 1; echo lowered"}
steps:
  - start: all
  - run: rescue
  - partition: [[1, 2], [3]]
  - wait: 3s
    expect: {output: {rescue: [lowered]}, exit: {rescue: 0}, quorate: {3: true}, info: {3: {quorum: 1}}}
---
scenario: reacts-while-unsettled
cluster: {nodes: 3}
programs:
  rescue: {node: 3, run: "while corosync-quorumtool -s >/dev/null; do sleep 1; done; corosync-quorumtool -e 1; echo lowered"}
steps:
  - start: all
  - run: rescue
  - partition: [[1, 2], [3]]
  - wait: 12s
    settle: false
  - wait: 0s
    settle: false
    expect: {exit: {rescue: 0}, quorate: {3: true}, info: {3: {quorum: 1}}}
---
scenario: reload-and-votes
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: [1, 2]
  - run: monitor
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 2"]}
  - cancel_wait_for_all: 1
  - reload: {quorum: {wait_for_all: 0}}
  - start: 3
  - run: {node: 1, command: corosync-quorumtool -v 3 -n 1}
    expect: {exit: 0, info: {2: {total_votes: 5}}}
  - run: {node: 2, command: corosync-cfgtool -R}
    expect: {exit: 0}
  - run: {node: 2, command: corosync-cmapctl -g totem.version}
    expect: {exit: 0}
  - run: {node: 2, command: corosync-cpgtool}
---
scenario: shutdown-by-a-program
cluster: {nodes: 3}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: all
  - run: monitor
  - run: {node: 3, command: corosync-cfgtool -H}
    expect: {exit: 0, members: {1: [1, 2]}}
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - start: 3
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: library-calls
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}
programs:
  monitor: {node: 2, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: all
  - run: monitor
  - trackstart: {node: 1, client: a}
  - qdevice_register: {node: 1, client: q, name: qd}
  - qdevice_poll: {node: 1, client: q, name: qd, cast_vote: 1}
  - qdevice_master_wins: {node: 1, client: q, name: qd, allow: 1}
  - qdevice_update: {node: 1, client: q, name: qd, new_name: qe}
  - qdevice_unregister: {node: 1, client: q, name: qe}
  - setexpected: {node: 1, client: a, votes: 3}
  - setvotes: {node: 1, client: a, of: 1, votes: 2}
  - getinfo: {node: 1, client: a}
  - trackstop: {node: 1, client: a}
  - finalize: {node: 1, client: a}
  - kill: {node: 1, client: q}
  - stop: 1
  - run: {node: 2, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 1"]}
---
scenario: timed-steps
cluster: {nodes: 3}
programs:
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: watch
  - stop: 3
    at: 5s
  - crash: 2
    after: 3s
  - wait: 2s
    expect: {output: {watch: [waits]}}
  - start: [2, 3]
    at: 40s
  - wait: 2s
    expect: {output: {watch: [works]}}
  - signal: {watch: TERM}
    expect: {exit: {watch: 143}}
---
scenario: sleeps-across-steps
cluster: {nodes: 3}
programs:
  late: {node: 1, run: "sleep 8.5; echo late; exit 3"}
steps:
  - start: all
  - stop: 2
  - start: 2
  - run: late
  - crash: 3
  - wait: 2s
    expect: {output: {late: [late]}, exit: {late: 3}}
---
scenario: ignores-the-last-signal
cluster: {nodes: 3}
programs:
  deaf: {node: 1, run: "trap '' TERM; while sleep 3; do echo tick; done"}
steps:
  - start: all
  - run: deaf
  - stop: 3
  - wait: 4s
    expect: {output: {deaf: [tick]}}
---
scenario: last-man-standing
cluster: {nodes: 4, quorum: {last_man_standing: 1}}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: all
  - run: monitor
  - stop: 4
  - wait: 15s
  - crash: 3
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
---
scenario: lossy-network
cluster: {nodes: 3}
network: {latency: 1ms, jitter: 1ms, loss: 1%}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: all
  - run: monitor
  - stop: 3
  - start: 3
  - wait: 5s
  - run: {node: 2, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: qnetd-partition
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}
programs:
  monitor: {node: 2, run: [stdbuf, -oL, corosync-quorumtool, -m]}
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: monitor
  - run: watch
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
  - partition: [[1, qnetd], [2]]
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - run: {node: 2, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 1"]}
  - heal: all
  - run: {node: 2, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
---
scenario: qnetd-server-faults
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: lms}}}}
programs:
  monitor: {node: 1, run: [stdbuf, -oL, corosync-quorumtool, -m]}
steps:
  - start: all
  - run: monitor
  - crash: qnetd
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - start: qnetd
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 3"]}
  - stop: 2
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
  - stop: qnetd
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 1"]}
---
scenario: qnetd-device-faults
cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, heuristics: {mode: sync, exec_ping: ping}}}}
programs:
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: watch
  - qdevice_stop: 2
  - qdevice_start: 2
  - qdevice_kill: 2
  - qdevice_start: 2
  - heuristics: {1: pass, 2: fail}
  - crash: 2
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
---
scenario: failing-output
cluster: {nodes: 3}
programs:
  watch: {node: 3, run: [sh, watch.sh]}
steps:
  - start: all
  - run: watch
  - stop: 1
  - wait: 2s
    expect: {output: {watch: [waits]}}
  - run: {node: 3, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: Yes", "Total votes: 2"]}
---
scenario: failing-exit-status
cluster: {nodes: 3}
steps:
  - start: all
  - stop: [2, 3]
  - run: {node: 1, command: corosync-quorumtool -s}
    expect: {exit: 0}
---
scenario: failing-no-power
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 3
  - crash: 2
  - run: {node: 2, command: "true"}
  - run: {node: 1, command: [corosync-quorumtool, -s]}
    expect: {output: ["Quorate: No", "Total votes: 1"]}
---
scenario: failing-still-runs
cluster: {nodes: 3}
programs:
  idle: {node: 1, run: [sleep, "100"]}
steps:
  - start: all
  - run: idle
  - stop: 3
  - wait: 2s
    expect: {exit: {idle: 143}}
---
scenario: failing-output-at-shutdown
cluster: {nodes: 3}
programs:
  polite: {node: 1, run: "trap 'echo bye; exit 0' TERM; sleep 100 & wait"}
steps:
  - start: all
  - run: polite
  - stop: 3
  - wait: 2s
    expect: {output: {polite: [bye]}}
---
scenario: failing-blocked-for-ever
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 3
  - run: {node: 1, command: "mkfifo /run/f; cat /run/f"}
---
scenario: long-command
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 3
  - run: {node: 1, command: "sleep 3000; echo done"}
    expect: {output: [done], exit: 0}
