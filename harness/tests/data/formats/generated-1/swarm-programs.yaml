# service exits with status 3, after the line "Cannot initialize CMAP service"
scenario: service
cluster:
  nodes: 3
programs:
  service: {node: 3, run: [sh, "-c", "while sleep 1; do corosync-quorumtool -s >/dev/null || exit 3; done"], folder: ".."}
steps:
  - start: all
  - run: service
  # injected fault:
  - {kill: 3, expect: {exit: {service: running}}}
  - start: 3
  - wait: 3s
  - wait: 3s
