# For test_program_claims.py. `app` is data/clients/lives.c on node 1 of three, and has run for 3 s before `steps`.
#   with, program   keys of the scenario; of `app`
#   sound, faulty   its arguments. The first run must pass without a warning.
#   fails, warns    a text of the second run's failure; or else the id of its warning
#   unchecked       by backend: the text with which both runs say that they cannot check the claim
#   starts          the only ways of starting to which the claim applies, by its definition

crash: {steps: &leaves [stop: 3, wait: 3s], with: &watched {never: {output: {app: [trouble]}}}, faulty: crashes, warns: program-killed}
crash/handled: {steps: *leaves, with: *watched, sound: hides-abort, faulty: hides-abort aborts, warns: program-killed}
crash/full stack: {steps: *leaves, with: *watched, faulty: overflows, warns: program-killed}
failure:  # a supervisor learns the status, and is there to handle it
  {steps: *leaves, with: *watched, faulty: quits, warns: program-failed, starts: [foreground, forked, piped]}
exit:  # it is about the first process
  {steps: [stop: 3, {wait: 1s, expect: {exit: {app: running}}}], faulty: quits, fails: is still running, starts: [foreground, piped]}
output:
  steps: [stop: 3, {wait: 1s, expect: {output: {app: ["members: 2", suspended, serving]}}}]
  sound: pauses stderr
  faulty: stalls
  fails: prints a line with
output_exclude: {steps: [stop: 3, {wait: 1s, expect: {output_exclude: {app: [trouble]}}}], faulty: complains, fails: prints no line with}
callbacks:
  steps: [{stop: 3, expect: {callbacks_include: {app: [nodelist: {members: [1, 2]}]}}}]
  with: *watched
  faulty: asks-once
  fails: nodelist
  unchecked: {real: callbacks}
delayed:
  steps: [fault: {program: app, call: trackstart, delay: 20s}, {restart: 1, expect: {within: 10s, delayed: app}}]
  with: *watched
  faulty: asks-once
  fails: is delayed
never: {steps: *leaves, with: *watched, faulty: complains, fails: "never: app"}
sometimes: {steps: *leaves, with: {sometimes: {output: {app: ["members: 2"]}}}, faulty: asks-once, fails: sometimes}
progress:
  program: {node: all}
  with: {progress: {output: {app: [tick]}, every: 3s}}
  steps: [stop: 3, wait: 8s]
  faulty: crashes
  fails: "progress: at least every"
exclusive:
  program: {node: all}
  with: {exclusive: &role {program: app, from: serving, until: suspended}}
  steps: [kill: 1, wait: 3s]
  sound: elects exits-with-0
  faulty: elects keeps-role
  fails: two at once
needs_quorum:
  with: &needs {needs_quorum: {<<: *role, within: 3s}}
  steps: &outage [stop: [2, 3], wait: 5s, start: [2, 3], wait: 5s]
  sound: pauses stderr
  faulty: relapses stderr
  fails: it keeps the role
needs_quorum/exit: {with: *needs, steps: *outage, sound: exits-with-0, faulty: keeps-role, fails: it keeps the role}
needs_quorum/restart:
  with: {needs_quorum: {<<: *role, within: 10s}}
  steps: [stop: 1, stop: [2, 3], start: 1, wait: 12s]
  faulty: remembers-role
  fails: no quorum since corosync restarted
resumes: {with: {needs_quorum: {<<: *role, within: 3s, resumes: true}}, steps: *outage, faulty: stalls, fails: no-resume}
holders:
  program: {node: all}
  with: {needs_quorum: {<<: *role, within: 3s, holders: one}}
  steps: [wait: 2s, stop: 1, wait: 5s]
  sound: elects
  faulty: elects stalls
  fails: no-holder
holders/all: {program: {node: all}, with: {needs_quorum: {<<: *role, within: 3s, holders: all}}, steps: [stop: 3, wait: 5s], faulty: stalls, fails: no-holder}
agree: {program: {node: all}, with: {agree: {program: app, output: "members:", within: 3s}}, steps: [stop: 3, wait: 5s], faulty: stalls, fails: disagree}
requests:  # the hook runs when it takes its role again
  program: {node: all, env: {HOOK: touch /run/serving}}
  with: {requests: {program: app, command: test -e /run/serving, served_by: all, within: 1s}}
  steps: [run: {node: 1, command: rm /run/serving}, stop: 3, wait: 20s]
  sound: pauses
  faulty: pauses stalls
  fails: request-fails
check_exits:  # a pipeline and a supervisor have a status of their own
  program: {client_rules: 3s, check_exits: true}
  with: {tags: [unchecked-callbacks]}
  steps: [stop: 3, wait: 6s, kill: 1, wait: 3s]
  sound: exits-with-1
  faulty: exits-with-0
  fails: exit-zero
  starts: [foreground, forked]
client_rules: &rules
  program: {client_rules: 3s}
  steps: [stop: 3, wait: 6s]
  faulty: asks-once
  fails: deaf
client_rules/crash: {<<: *rules, faulty: aborts, fails: was killed by SIGABRT}
client_rules/exit: {<<: *rules, faulty: quits, fails: null, warns: early-exit}
