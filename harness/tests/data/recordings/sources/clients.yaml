scenario: client-rules-and-faults
cluster: {nodes: 3}
programs:
  monitor: {node: 1, run: [corosync-quorumtool, -m], client_rules: true}
needs_quorum: {program: monitor, from: "Quorate: Yes", until: "Quorate: No", within: 30s}
steps:
  - start: all
  - run: monitor
  - wait: 5s
  - fault: {program: monitor, call: getinfo, error: TRY_AGAIN}
  - stop: [2, 3]
  - wait: 70s
---
scenario: failing-progress
cluster: {nodes: 3}
programs:
  app: {node: all, boot: true, run: "echo moved; exec sleep 999"}
progress: {output: {app: [moved]}, every: 20s}
steps:
  - start: all
  - wait: 1m
