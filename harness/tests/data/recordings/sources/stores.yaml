# Simultaneous requests, and what a state must keep through a power loss.
scenario: requests-at-once
cluster: {nodes: 1}
programs:
  agent: {node: all, boot: true, run: [sleep, "1000"]}
requests: {program: agent, command: "echo $VOTESIM_REQUEST >>/var/lib/words; sync", at_once: 3, within: 5s}
agree: {program: agent, command: "touch /var/lib/words; cat /var/lib/words", has_requests: true, keeps: acknowledged, copies: 1, within: 5s}
steps:
  - start: all
  - wait: 20s
  - crash: 1
  - start: 1
  - wait: 20s
