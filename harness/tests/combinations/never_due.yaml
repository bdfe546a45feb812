# The second axis of test_claims.py. Each claim here can pass because its moment never comes.
# An entry is as in claims.yaml, with the claim already in it. With `steps` the run must warn, and with `due` in their
# place it must pass --strict. `warning` is the id, if that is not cannot-fail.

exclusive:
  needs: programs
  with:
    programs: {p: {node: [1, 2], run: sleep 5; echo leader; echo follower; sleep 99}}
    exclusive: {program: p, from: leader, until: follower}
  steps: [run: p, wait: 1s]
  due: [run: p, wait: 6s]
needs_quorum:
  needs: programs
  with:
    programs: {p: {node: 1, run: echo serving; sleep 8; echo suspended; sleep 99}}
    needs_quorum: {program: p, from: serving, until: suspended, within: 5s}
  steps: [run: p, wait: 5s, stop: [2, 3], wait: 4s]
  due: [run: p, wait: 5s, stop: [2, 3], wait: 6s]
resumes: &resumes
  needs: programs
  with:
    programs: {p: {node: 1, run: echo serving; sleep 10; echo suspended; sleep 99}}
    needs_quorum: {program: p, from: serving, until: suspended, within: 5s, resumes: true}
  steps: [run: p, stop: 3, wait: 6s]
  due: [run: p, wait: 7s, stop: [2, 3], wait: 6s]
resumes without a loss: {<<: *resumes, steps: [run: p, wait: 7s, stop: [2, 3], wait: 4s]}
holders:
  needs: programs
  with:
    programs: {p: {node: 1, run: echo serving; sleep 10; echo suspended; sleep 99}}
    needs_quorum: {program: p, from: serving, until: suspended, within: 5s, holders: one}
  steps: [run: p, wait: 4s, stop: 3, wait: 3s, stop: 2, wait: 6s]
  due: [run: p, wait: 7s, stop: [2, 3], wait: 6s]
requests:
  needs: programs
  with:
    programs: {p: {node: [1, 2], run: sleep 99}}
    requests: {program: p, command: "true", within: 5s}
  steps: [run: p, wait: 8s]
  due: [run: p, wait: 20s]
agree:
  needs: programs
  with:
    programs: {p: {node: [1, 2], run: echo view 1; sleep 99}}
    agree: {program: p, output: view, within: 5s}
  steps: [run: p, wait: 4s, stop: 3, wait: 4s]
  due: [run: p, wait: 6s]
progress:
  needs: programs
  with:
    programs: {p: {node: all, run: while sleep 2; do echo moved; done}}
    progress: {output: {p: [moved]}, every: 5s}
  steps: [run: p, signal: {p: STOP}, wait: 9s]
  due: [run: p, wait: 9s]
never:
  needs: programs
  with: {programs: {p: {node: 1, run: echo fine}}, never: {output: {p: [panic]}}}
  warning: program-not-started
  steps: [wait: 1s]
  due: [run: p, wait: 1s]
client_rules: &rules
  needs: programs
  with: {programs: {p: {node: 1, run: corosync-quorumtool -m, client_rules: 10s}}}
  steps: [run: p, stop: 3, wait: 5s]
  due: [run: p, stop: 3, wait: 12s]
client_rules after idle time: {<<: *rules, steps: [run: p, wait: 1m, stop: 3, wait: 5s]}
always:
  with: {steps: [start: all], always: {quorate: true}}
  steps: []
  due: [wait: 1s]
callbacks_exclude:
  steps: [&excludes {crash: 3, expect: {callbacks_exclude: {app: [quorum: {quorate: false}]}}}, {wait: 20s, after: 1s}]
  due: [*excludes]
callbacks_last:
  warning: no-connection
  steps: [restart: 1, &last {crash: 3, expect: {callbacks_last: {app: [quorum: {quorate: true}]}}}]
  due: [*last]
output_exclude:
  needs: programs
  with: {programs: {p: {node: 1, run: echo fine}}}
  steps: [&silent {wait: 1s, expect: {output_exclude: {p: [panic]}}}, run: p, wait: 1s]
  due: [run: p, *silent]
output_exclude of a closed output:
  needs: programs
  with: {programs: {p: {node: 1, run: sleep 5; exec sleep 99 >/dev/null 2>&1}}}
  steps: [run: p, wait: 6s, *silent]
  due: [run: p, *silent]
away: &pacemaker
  needs: pacemaker
  with: {cluster: {nodes: 2}, pacemaker: {cib: cib.xml, agents: stand-ins}, steps: [start: 1]}
  steps: [&away {wait: 1s, expect: {away: {max: 1s}}}]
  due: [start: 2, *away]
never_twice: {<<: *pacemaker, steps: [&twice {wait: 1s, expect: {never_twice: [r]}}], due: [start: 2, *twice]}
never_stale: {<<: *pacemaker, steps: [&stale {wait: 1s, expect: {never_stale: [data]}}], due: [start: 2, *stale]}
fenced: {<<: *pacemaker, steps: [start: 2, &unfenced {isolate: 2, expect: {fenced: []}}, {wait: 20s, after: 1s}], due: [start: 2, *unfenced]}
