# Requests, state commands, and a command with input.
scenario: requests-and-states
cluster: {nodes: 3}
programs:
  agent: {node: all, run: [sleep, "1000"]}
requests: {program: agent, command: "true", setup: "true", served_by: all, within: 5s}
agree: {program: agent, command: echo same, within: 5s}
steps:
  - start: all
  - run: agent
  - wait: 10s
  - crash: 3
  - wait: 20s
  - run: {node: 1, command: cat, input: status}
---
scenario: failing-requests
cluster: {nodes: 3}
programs:
  agent: {node: all, run: [sleep, "1000"]}
requests: {program: agent, command: "echo $VOTESIM_REQUEST >>/var/lib/words", within: 5s}
agree: {program: agent, command: cat /var/lib/words, has_requests: true, within: 5s}
steps:
  - start: all
  - run: agent
  - wait: 40s
