# For test_failure_shape.py, which also takes each failing row of combinations/program_claims.yaml. Rows have the same keys.
#   client     lives or troubles, of data/clients; after a hyphen, its sanitizer
#   line       a command line instead
#   evidence   a text of `events` or `instances`
#   debug      its VOTESIM_GDB_AT, in seconds after the start of the last step; or `stack`; or null if nothing runs by then

within/late output:
  client: lives
  steps: [{stop: 3, expect: {within: 2s, members: {1: [1, 2]}, output: {app: [tick, tick, tick, tick]}}}]
  fails: "so 'output' missed the deadline"
  evidence: "prints: tick"
  debug: 2
within/no output:
  steps: [{stop: 3, expect: {within: 2s, output: {app: [leader]}}}]
  fails: no such line in 62 s
  evidence: "prints: members: 2"
  debug: 2
within/late exit:
  faulty: panics-slowly
  steps: [{stop: 3, expect: {within: 1s, exit: {app: 134}}}]
  fails: "so 'exit' missed the deadline"
  evidence: backtrace
  debug: 1
within/no exit: {steps: [{stop: 3, expect: {within: 2s, exit: {app: 0}}}], fails: still not true after 62 s, debug: 2}
within/wrong exit: {faulty: panics-slowly, steps: [{stop: 3, expect: {within: 1s, exit: {app: 0}}}], fails: exit status 134, evidence: PANIC, debug: stack}
within/late callback:
  with: {tags: [program-running]}
  steps: [{crash: 3, expect: {within: 2s, callbacks_include: {app: [quorum: {members: [1, 2]}]}}}]
  fails: "so 'callbacks_include' missed the deadline"
  debug: 2
progress/never a line: {program: {node: all}, with: {progress: {output: {app: [tick]}, every: 3s}}, steps: [wait: 8s], fails: and none before}
command/timeout: {steps: [run: {node: 2, command: "echo waiting; sleep 99", timeout: 2s}], fails: within its timeout, evidence: "prints: waiting", debug: 2}

crash: &rules {program: {client_rules: 3s}, faulty: panics, steps: [stop: 3, wait: 6s], fails: SIGABRT, evidence: "prints: PANIC", debug: stack}
crash/slow handler: {<<: *rules, faulty: panics-slowly}
crash/at the end: {<<: *rules, faulty: dies-last, fails: after the SIGTERM that ends each run, evidence: "is sent SIGTERM, because the run ends"}
spin: {<<: *rules, faulty: spins, fails: "spin:", evidence: loops}
hot-retry: {<<: *rules, faulty: hurries, steps: [stop: 1, wait: 6s], fails: "hot-retry:", evidence: loops}
unread: {program: {client_rules: 3s}, faulty: dozes, steps: [stop: 3, start: 3, wait: 6s], fails: "unread:", evidence: "members 1, 2, 3"}
leak:
  program: {client_rules: 3s}
  faulty: leaks
  steps: [repeat: {times: 8, steps: [stop: 3, wait: 4s, start: 3, wait: 4s]}]
  fails: "leak:"
stuck: {<<: *rules, faulty: stays, fails: "stuck:", evidence: "is sent SIGTERM, because the run ends"}
gives-up:
  program: {client_rules: 3s, check_exits: true}
  faulty: gives-up
  steps: [fault: {program: app, call: trackstart, error: TRY_AGAIN}, signal: {app: TERM}, wait: 2s, run: app, wait: 6s]
  fails: "gives-up:"
  evidence: TRY_AGAIN
  debug: null
two-holders:
  client: lives
  program: {node: all}
  with: {needs_quorum: {program: app, from: serving, until: suspended, within: 3s, holders: one}}
  steps: [wait: 5s]
  fails: "two-holders:"
  evidence: "prints: serving"
request-hangs:
  program: {node: all}
  faulty: waits
  with: {requests: {program: app, command: test ! -e /run/hang || sleep 999, within: 1s}}
  steps: [run: {node: 1, command: touch /run/hang}, stop: 3, wait: 30s]
  fails: "request-hangs:"
  debug: stack
lost-write:  # /run is private to each node
  program: {node: all}
  with:
    requests: {program: app, command: echo $VOTESIM_REQUEST >> /run/words, within: 1s}
    agree: {program: app, command: cat /run/words, has_requests: true, within: 1s}
  steps: [stop: 3, wait: 30s]
  fails: "lost-write:"
  evidence: "the states are read: vsq0000 is in app@1; missing from app@2"
applied-twice:
  program: {node: all}
  with:
    requests: {program: app, command: "printf '%s\\n' $VOTESIM_REQUEST $VOTESIM_REQUEST >> /run/words", within: 1s}
    agree: {program: app, command: cat /run/words, has_requests: true, copies: 1, within: 1s}
  steps: [stop: 3, wait: 30s]
  fails: "applied-twice:"
  evidence: "the states are read: vsq0000 is 2 times in app@1; missing from app@2"
no-restart:
  line: "if test -e /var/lib/pid; then echo locked; exit 3; fi; touch /var/lib/pid; sync; echo > /var/lib/unflushed; exec ./troubles"
  program: {node: all}
  with: {requests: {program: app, command: "true", within: 1s}, tags: [program-failed]}
  steps: [wait: 9s, crash: {node: 2, unsynced: lost}, start: 2, run: app, wait: 2s, run: app, wait: 30s]
  fails: "no-restart:"
  evidence: "prints: locked"
  debug: null
ubsan: {client: troubles-undefined, faulty: overflows, steps: [stop: 3], fails: "ubsan:", evidence: "prints: members: 2"}
asan: {client: troubles-address, faulty: overruns, steps: [stop: 3], fails: "asan:", evidence: "prints: members: 2", debug: null}
tsan: {client: lives-thread, faulty: races, steps: [wait: 2s], fails: "tsan:"}
