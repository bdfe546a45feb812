# For each key of sim/scenario/language.yaml that can fail, and each warning: a small scenario that fails by it.
# claims.py builds the scenarios, and test_claims.py gives each to every command.
# A key without an entry has its last example of language.yaml as its value.
#
# An entry extends this scenario:
#   cluster: {nodes: 3}
#   steps: [start: all, trackstart: {node: 1, client: app}]
# Its fields:
#   value    of the key. With it the scenario must fail, and without it, pass. PLACES of claims.py says where it goes.
#   steps    further steps, the last of which gets the expectation; the default is `crash: 3`
#   with     further keys of the scenario; `steps` among them replaces the first two
#   needs    `programs`, `pacemaker` or `busy-program`, if it runs only with --programs; the last two take seconds
#            `daemons`, if only with --real; `ubsan` or `other-protocol`, if only with that build of builds.py

keys:
  scenario:
    findings: {value: [I1]}
    strict:  # the warning client-rule passes without it
      needs: programs
      with: {programs: {p: {node: 1, run: trap "" TERM; sleep 9999, client_rules: true}}, tags: [cannot-fail, unlikely-error]}
      steps: [run: p, {wait: 1s, expect: {exit: {p: running}}}]
      value: true
    exclusive:
      <<: &two_instances {needs: programs, with: {programs: {p: {node: [1, 2], run: echo leader}}}, steps: [run: p, {wait: 1s, expect: {exit: {p: any}}}]}
      with: {programs: {p: {node: [1, 2], run: echo leader; sleep 9}}}
      steps: [run: p, {wait: 1s, expect: {exit: {p: running}}}]
      value: {program: p, from: leader, until: follower}
    needs_quorum:
      needs: programs
      with: {programs: {p: {node: 1, run: echo serving; sleep 999}}}
      steps: [run: p, stop: 1, {wait: 9s, expect: {exit: {p: running}}}]
      value: {program: p, from: serving, within: 5s}
    requests:
      needs: programs
      with: {programs: {p: {node: [1, 2], run: sleep 999}}}
      steps: [run: p, {wait: 30s, expect: {exit: {p: running}}}]
      value: {program: p, command: "false", within: 2s}
    agree:
      needs: programs
      with: {programs: {p: {node: [1, 2], run: echo view $(hostname); sleep 999}}}
      steps: [run: p, {wait: 9s, expect: {exit: {p: running}}}]
      value: {program: p, output: view, within: 5s}
    progress:
      needs: programs
      with: {programs: {p: {node: [1, 2], run: echo acquired; sleep 999}}}
      steps: [run: p, {wait: 9s, expect: {exit: {p: running}}}]
      value: {output: {p: [acquired]}, every: 5s}
  program:
    check_exits:
      needs: programs
      with: {programs: {p: {node: 2, run: sleep 5}}, tags: [cannot-fail, unchecked-callbacks]}
      steps: [run: p, stop: 2, {wait: 9s, expect: {exit: {p: 0}}}]
      value: true
    client_rules:
      needs: programs
      with: {programs: {p: {node: 1, run: trap "" TERM; sleep 9999}}, tags: [cannot-fail]}
      steps: [run: p, {wait: 1s, expect: {exit: {p: running}}}]
      value: true
  never:
    output: {<<: *two_instances, value: {p: [leader]}}
  expect:
    quorate: {value: {1: false}}
    members: {value: {1: [1, 2, 3]}}
    callbacks: {value: {app: []}}
    callbacks_include: {value: {app: [expected_votes]}}
    callbacks_exclude: {value: {app: [nodelist]}}
    callbacks_last: {value: {app: [quorum: {quorate: false}]}}
    refused: {value: {3: null}, steps: [stop: 3, start: 3]}
    split_brain: {value: true}
    within: {value: 1s, steps: [{crash: 3, expect: {members: {1: [1, 2]}}}]}
    output: {value: [goodbye], needs: programs, steps: [run: {node: 1, command: echo hello}]}
    output_exclude: {value: [hello], needs: programs, steps: [run: {node: 1, command: echo hello}]}
    exit: {value: 1, needs: programs, steps: [run: {node: 1, command: "true"}]}
    delayed: {value: p, needs: programs, with: {programs: {p: {node: 1, run: sleep 999}}}, steps: [{run: p, expect: {exit: {p: running}}}]}
    resources: &resources
      value: {r: [2]}
      needs: pacemaker
      with: {cluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}, tags: [H3], pacemaker: {cib: cib.xml, agents: stand-ins}, steps: [start: all]}
      steps: [wait: 1s]
    fenced: {<<: *resources, value: [2]}
    never_twice: {<<: *resources, value: [r], steps: [isolate: 1]}
    never_stale: {<<: *resources, value: [data], steps: [crash: 2, wait: 10s, crash: 1, start: 2]}
    away: {<<: *resources, value: {max: 1s}, steps: [crash: 1]}
  always:
    quorate: {value: {3: true}}
    members: {value: {1: [1, 2, 3]}}
    split_brain: {value: false, steps: [isolate: 1], with: {cluster: {nodes: 2, quorum: {two_node: 1}}, tags: [H3]}}
    info: {value: {1: {total_votes: 3}}}
    resources: *resources
  sometimes: # no fault of a search may make them true
    quorate: {value: {1: true}, with: {cluster: {nodes: 3, quorum: {expected_votes: 99}}}}
    members: {value: {1: [2]}}
    split_brain: {value: true}
    info: {value: {1: {total_votes: 77}}}
    resources: {<<: *resources, value: {r: [1, 2]}}
    output: {<<: *two_instances, value: {p: [follower]}}
  info_keys:
    node_id: {value: 2}
    node_state: {value: dead}
    node_votes: {value: 7}
    node_expected_votes: {value: 7}
    highest_expected: {value: 7}
    total_votes: {value: 7}
    quorum: {value: 7}
    flags: {value: [TWONODE]}
    qdevice_votes: {value: 7}
    qdevice_name: {value: other}
  reply:
    error: {value: EXIST, steps: [getinfo: {node: 1}]}
    context: {value: 7, steps: [context_get: {node: 1}]}
    dispatched: {value: 7, steps: [initialize: {node: 1, client: m, dispatch: manual}, dispatch: m]}
    quorate: {value: false, steps: [initialize: {node: 1, client: q, library: quorum}, getquorate: {client: q}]}
    info: &get_extra_info
      value: other
      with: &next {cluster: {nodes: 3, corosync: next, quorum: {device: {votes: 1}}}}
      steps: [qdevice_register: {node: 1, client: d, name: disk}, set_extra_info: {client: d, info: hello}, get_extra_info: {client: d, of: 1}]
    hex: {<<: *get_extra_info, value: "00"}
  nodelist_callback:
    context: {value: 7}
    ring: {value: {nodeid: 2}}
    members: {value: [1]}
    joined: &libquorum
      value: [3]
      with: {steps: [start: all, initialize: {node: 1, client: app, library: quorum, model: 1}, trackstart: {client: app}]}
    left: {<<: *libquorum, value: [2]}
  quorum_callback:
    context: {value: 7}
    quorate: {value: false}
    nodes: {value: {1: member, 2: dead, 3: dead}}
    ring: {<<: *libquorum, value: {nodeid: 2}}
    members: {<<: *libquorum, value: [1]}
  expected_votes_callback:
    context: &setexpected {value: 7, steps: [setexpected: {node: 1, votes: 5}]}
    expected_votes: *setexpected
  extra_info_callback:
    context: &set_extra_info {value: 7, with: *next, steps: [qdevice_register: {node: 1, client: d, name: disk}, set_extra_info: {client: d, info: hello}]}
    node: {<<: *set_extra_info, value: 2}
    info: {<<: *set_extra_info, value: other}
    hex: {<<: *set_extra_info, value: "00"}

# The other keys of those mappings. They describe the run, or hold a mapping that has entries above.
not_claims:
  scenario: [scenario, description, tags, simulated_only, matrix, seed, choices, preempt, inherit_env, cluster, totem, network, requires, workload,
             programs, pacemaker, steps, always, never, sometimes, extends, vars, test]
  program: [node, run, env, folder, user, log, boot, ready_after]
  expect: [info, reply, always]

# For each top-level claim about a whole run: a value that holds in 20 s without a fault, and that a search must violate.
under_faults:
  always.split_brain: {value: {split_brain: false}, with: {cluster: {nodes: 2, quorum: {two_node: 1}}}}
  always.quorate: {value: {quorate: {1: true}}, with: {cluster: {nodes: 2}}}
  never:
    <<: &upset # an instance that has seen a node leave does everything wrong
      needs: programs
      with:
        tags: [cannot-fail, program-failed, program-killed]
        programs:
          p:
            node: all
            boot: true
            run: >-
              echo view all; perl -e '$| = 1; print "committed\n" while sleep 4' &
              stdbuf -oL corosync-quorumtool -m | { grep -q 'Nodes: *3'; hostname | grep -q 1 && echo leader; grep -q 'Nodes: *[12]';
              kill $!; touch /run/upset; echo panic; echo leader; echo view $(hostname); exec sleep 9999; }
    value: {output: {p: [panic]}}
  exclusive: {<<: *upset, value: {program: p, from: leader, until: follower}}
  needs_quorum: {<<: *upset, value: {program: p, from: leader, within: 2s}}
  requests: {<<: *upset, value: {program: p, command: test ! -e /run/upset, within: 2s}}
  agree: {<<: *upset, value: {program: p, output: view, within: 2s}}
  progress: {<<: *upset, value: {output: {p: [committed]}, every: 5s}}

# They must fail, and pass with the warning's id as a tag. The three that pass by default get `strict: true`.
warnings:
  setting: {with: {cluster: {nodes: 3, quorum: {two_node: 1, auto_tie_breaker: 1}}}, steps: [wait: 1s]}
  refused-call: {steps: [trackstop: {node: 2}]}
  no-connection: {steps: [restart: 1, {crash: 3, expect: {callbacks: {app: []}}}]}
  unchecked-callbacks: {steps: [crash: 3, wait: 1s, expect: {callbacks: {app: []}}]}
  long-cut: {steps: [isolate: 3, wait: 500ms, heal: all]}
  unused-fault: {steps: [fault: {node: 1, call: getinfo, error: TRY_AGAIN}]}
  no-node-started:
    with: {cluster: {nodes: 2, quorum: {auto_tie_breaker: 1, last_man_standing: 1, device: {model: net, votes: 1}}}, steps: []}
    steps: [start: all]
  empty-expectation: {steps: [{crash: 3, expect: {quorate: {}}}]}
  cannot-fail: {with: {cluster: {nodes: 1}}, steps: [expect: {split_brain: false}]}
  undecided: {steps: [{link: {between: [1, 3], up: false}, expect: {quorate: {1: true, 2: true}}}]}
  program-failed: {needs: programs, steps: [run: {node: 1, command: "false"}]}
  program-killed: {needs: programs, with: {programs: {p: {node: 1, run: kill -9 $$}}}, steps: [run: p, wait: 1s]}
  program-running: {needs: programs, with: {programs: {p: {node: 1, run: sleep 60}}}, steps: [run: p, wait: 1s]}
  machine-stays-up: {needs: programs, with: {programs: {p: {node: 1, run: "true"}}}, steps: [run: p, reboot: 1]}
  program-not-started: {needs: programs, with: {programs: {p: {node: 1, run: "true"}}}}
  client-rule:
    needs: programs
    with: {programs: {p: {node: 1, run: trap "" TERM; sleep 9999, client_rules: true}}, tags: [cannot-fail, unlikely-error]}
    steps: [run: p, {wait: 1s, expect: {exit: {p: running}}}]
  early-exit: {needs: programs, with: {tags: [cannot-fail], programs: {p: {node: 1, run: corosync-quorumtool -l, client_rules: 1s}}}, steps: [run: p, wait: 3s]}
  node-reset: {needs: programs, steps: [run: {node: 1, command: test -f /dev/watchdog && echo > /dev/watchdog}, wait: 70s]}
  refused-syscall: {needs: programs, steps: [{run: {node: 1, command: [perl, -e, syscall 999]}, expect: {exit: 0}}]}
  shared-data: {needs: programs, steps: [disk: {node: 1, full: true}, {run: {node: 1, command: echo x > /tmp/data}, expect: {exit: 0}}]}
  out-of-memory:
    needs: programs
    with: {cluster: {nodes: 3, memory: 64M}}
    steps: [{run: {node: 1, command: head -c 70M /dev/zero > /var/lib/f}, expect: {exit: any}}]
  waived-violation:
    needs: daemons
    with: {cluster: {nodes: 2}, totem: {transport: udpu, token: 1s, heartbeat_failures_allowed: 2}, steps: [start: {nodes: all, together: true}]}
    steps: [{run: {node: 1, command: "true"}, expect: {exit: 0}}, reload: {totem: {token: 3s, heartbeat_failures_allowed: 2}}, wait: 3s]
  preempted:
    needs: busy-program
    steps: [{run: {node: 1, command: "perl -e '1 while ++$n' & sleep 0.01; kill -9 $!"}, expect: {exit: 0}}]
  misaligned: {needs: ubsan, with: {cluster: {nodes: 2}}, steps: [wait: 1s]}
  undecoded-packets: {needs: other-protocol, with: {cluster: {nodes: 2}, totem: {transport: knet}}, steps: [wait: 1s]}
