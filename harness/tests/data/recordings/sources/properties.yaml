# Instances, properties and process groups.
scenario: one-leader-at-a-time
cluster: {nodes: 3}
programs:
  agent: {node: [1, 2], run: [sh, -c, "echo became leader; sleep 1; echo stepped down"]}
exclusive: {program: agent, from: became leader, until: stepped down}
never: {output: {agent: [panic]}}
sometimes: {output: {agent: [stepped down]}}
steps:
  - start: all
  - run: agent@1
  - wait: 2s
  - run: agent@2
  - wait: 2s
    expect: {exit: {agent@2: 0}}
---
scenario: failing-two-leaders
cluster: {nodes: 3}
programs:
  agent: {node: all, run: [sh, -c, "echo became leader; sleep 1; echo stepped down"]}
exclusive: {program: agent, from: became leader, until: stepped down}
steps:
  - start: all
  - run: agent
  - wait: 2s
---
scenario: failing-never
cluster: {nodes: 3}
programs:
  agent: {node: 1, run: [sh, -c, "sleep 1; echo panic"]}
never: {output: {agent: [panic]}}
steps:
  - start: all
  - run: agent
  - wait: 2s
---
scenario: suspended-process-group
cluster: {nodes: 3, memory: 512M}
programs:
  watch: {node: 1, run: [sh, watch.sh]}
steps:
  - start: all
  - run: watch
  - signal: {watch: STOP}
  - crash: [2, 3]
  - signal: {watch: CONT}
  - wait: 2s
    expect: {output: {watch: [waits]}}
