# What the tests need to know about the commands of the README, the manual, votesim(1) and the sample jobs.
# A command that has no entry runs as it is written, and must exit with 0; run.py only limits long searches.
# An entry or input that nothing uses fails the test.

# How to make a file that a command names, unless its page has one. TREE is the installed corosync, laid out like a build.
inputs:
  corosync.conf: cp scenarios/services/corosync.conf .
  cib.xml: cp scenarios/services/cib.xml .
  first.yaml: cp scenarios/partitions/minority-loses-quorum.yaml first.yaml
  mine.yaml: |  # it passes with every seed
    echo '{scenario: mine, cluster: {nodes: 3}, steps: [start: all, {crash: 3, expect: {quorate: {1: true, 2: true}}}]}' > mine.yaml
  DIR: cp -r scenarios/flags DIR
  # The installed Pacemaker, as if it were unpacked.
  trixie: mkdir -p trixie/usr/sbin && cp /usr/sbin/pacemakerd trixie/usr/sbin

# The first entry that matches a command applies.
#   commands, page   regular expressions for the command; the end of the page's path
#   not_run          why it cannot run here
#   test, calls      the test that executes it instead, and the text in that test's file that does so
#   allow            it may run, although it has other programs than votesim and text filters
#   setup            a script that makes its inputs; $ROOT is the repository
#   replace          text in it that is replaced
#   variables        those of a job that are overridden
#   why              the reason for either, unless a placeholder is filled in
#   interrupt        it gets Ctrl-C, and must end by that signal
#   status, prints   its exit status; a regular expression for its output
#   writes           files that the text promises, besides those that options name
#   tier             test, gate or full, where the default of table.py does not fit
entries:
  # ---- not run ----
  - commands: ['^(pcs|crm|cibadmin|pvecm|sbd|systemctl) ']
    not_run: reads or changes the reader's cluster
  - commands: ['^kubectl ']
    not_run: needs Kubernetes
  - commands: ['^\./autogen\.sh', '^\./configure ']
    not_run: builds corosync, whose source is not here
  - commands: ['^make( clean| -j .*)?$']
    page: real-corosync.md
    not_run: builds corosync, whose source is not here
  - commands: ['^debootstrap ', '^apt-get ', '^harness/setup\.sh ', '^harness/make/get_gcc\.sh ']
    not_run: downloads and installs packages
  - commands: ['^git config --global ']
    not_run: sets up the job's container
  - commands: ['^make (test|systems)$']
    not_run: runs the tests themselves
  - commands: ['^make dist$']
    not_run: takes two more release builds; `make systems` tests its files
  - commands: ['^make MACHINE=0$']
    not_run: replaces the build under test; `make test-all` builds for s390x with this variable
  - commands: ['^got  it aborted']
    not_run: is output

  # ---- executed by another test ----
  - commands: ['^make (run|all)$']
    test: project/test_start.py::test_the_output_of_make_run_fits_on_a_screen
    calls: '["make", "run"]'
  - commands: ['^make install CONFIG=release$', '^make release$']
    test: project/test_install.py::test_one_variable_installs_the_release_build
    calls: make("install", "CONFIG=release"
  - commands: ['^(sudo )?make install$']
    test: project/test_install.py::test_installing_says_one_line
    calls: make("install"
  - commands: ['^make manual$']
    test: project/test_site.py::site
    calls: '["make", "manual"'
  - commands: ['^make uninstall$']
    test: project/test_install.py::test_install_writes_below_destdir_and_uninstall_takes_all_of_it
    calls: make("uninstall"
  - commands: ['^python3 -m harness\.make\.releases trixie$']
    test: real/test_current_releases.py::test_the_manuals_command_prints_the_tree
    calls: '"-m", "harness.make.releases", "trixie"'
  - commands: ['^make deb$']
    test: project/test_install.py::test_the_debian_packages_pass_lintian_and_work
    calls: make("deb"
  - commands: ['^cc host\.c \$\(pkg-config --cflags --libs votequorum-core\)$']
    test: project/test_install.py::test_a_program_finds_the_core_by_pkg_config
    calls: '"pkg-config", "--cflags", "--libs", "votequorum-core'
  - commands: ["^pip install 'git\\+URL#subdirectory=harness'$"]
    test: python/test_plugin.py::test_pip_installs_from_a_git_url
    calls: '#subdirectory=harness'
  - commands: ['^votesim --cflags --libs$']
    test: python/test_plugin.py::test_pip_installs_from_a_git_url
    calls: votesim --cflags --libs
  - commands: ['^votesim help KEY$']
    replace: {KEY: steps}
  - commands: ['^votesim init -- ']
    page: project.md
    test: programs/test_project.py::test_init_writes_a_role_or_the_candidates
    calls: '"init", "--", "./leader"'
  - commands: ['^votesim test tests/failover\.yaml$']
    page: project.md
    setup: votesim init && mv tests/quorum.yaml tests/failover.yaml
  - commands: ['^votesim probe votesim\.yaml$']
    page: project.md
    test: programs/test_probe_file.py::test_a_property_fails_a_defect_and_its_command_reproduces_that
    calls: '"probe", only, "votesim.yaml"'
  - commands: ['^votesim run --programs scenarios/stacks/postgresql/asynchronous\.yaml$']
    test: programs/test_stacks.py::test_an_example_passes_and_repeats
    calls: '"run", "--programs"'
  - commands: ['^votesim swarm --programs --seed 1 --runs 4 --output findings scenarios/stacks/redis/redis\.yaml$']
    test: programs/test_stacks.py::test_swarm_finds_that_redis_loses_writes
    calls: '"swarm", "--programs", f"--seed={seed}", "--runs", "4", "--output", "findings"'

  # ---- the README and the manual ----
  - commands: ['^man -l ']
    allow: true
    setup: ln -s "$ROOT/sim" .
    prints: SEE ALSO
    tier: full
  - commands: ['git rev-parse HEAD']
    setup: git init -q && git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m first
  - commands: ['^openssl req ']
    allow: true
    writes: [dask.pem]
  - commands: [' dask-scheduler --no-dashboard$', 'yaml dask-worker ']
    allow: true
    replace: {machine1: localhost, 'dask-scheduler --no-dashboard': 'dask-scheduler --no-dashboard &', ':8786': ':8786 &'}
    why: one private host is all machines
  - commands: [' dask-scheduler --no-dashboard &$', ' srun dask-worker ']
    allow: true
    replace: {'srun ': ''}
    why: one private host is all machines
  - commands: ['--scheduler tls://localhost']
    allow: true
    setup: &certificate openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=votesim -keyout dask.pem -out dask.pem
    replace:
      DASK_CONFIG=dask.yaml: >-
        DASK_CONFIG=dask.yaml dask-scheduler --no-dashboard &
        DASK_CONFIG=dask.yaml dask-worker --no-dashboard tls://localhost:8786 & DASK_CONFIG=dask.yaml
    why: instead of the pods
    <<: &setexpected_defect
      status: 1  # after setexpected on one node, two nodes disagree on quorum
      prints: 'DEFECT (wfa|votes)-disagreement: '
    writes: [campaign/report.html]
  - commands: [' votesim campaign .*--scheduler ']
    setup: *certificate
    replace: {machine1: localhost}
    <<: *setexpected_defect
    writes: [campaign/report.html]
  - commands: ['^votesim campaign .*--cib ']
    setup: cp scenarios/pacemaker/database.xml cib.xml
    status: 1  # the CIB has no fencing
    prints: database runs on nodes alfa and bravo at once
    writes: [campaign/report.html]
  - commands: ['^votesim campaign --real ']
    writes: [campaign/report.html]
  - commands: ['^make coverage-core ']
    allow: true
    replace: {make: 'make -C "$ROOT"', =DIR: =DIR OUTPUT=out}
    why: the source tree stays as it is
    writes: [out/index.html, out/cobertura.xml]
    tier: full
  - commands: ['^make -C path/to/votesim coverage-core ']
    allow: true
    setup: mkdir -p path/to && ln -s "$ROOT" path/to/votesim && cp -r scenarios/flags tests
    writes: [coverage/index.html, coverage/cobertura.xml, results.xml]
    tier: full
  - commands: ['^make conform ']
    allow: true
    setup: mkdir -p exec && cp "$(command -v corosync)" exec && cp scenarios/partitions/minority-loses-quorum.yaml mine.yaml
    replace: {make: 'make -C "$ROOT"', "'": '"', mine.yaml: $PWD/mine.yaml, ./exec: $PWD/exec, results.xml: $PWD/results.xml $PWD/mine.yaml}
    why: the files are outside the source tree, and the whole library takes minutes
    prints: '(?m)^all +1 +0 +0 +0$'
    tier: full
  - commands: ['^votesim coverage -o total out unit.info$']
    setup: |
      votesim run -q --coverage out scenarios/partitions/minority-loses-quorum.yaml
      printf 'SF:a.c\nDA:1,1\nend_of_record\n' > unit.info
    writes: [total/coverage.html, total/lcov.info]
  - commands: ['--real=TREE --coverage out DIR$']
    setup: mkdir DIR && cp scenarios/partitions/minority-loses-quorum.yaml DIR
  - commands: ['--real=\. --coverage /tmp/coverage']
    setup: rm scenarios && mkdir -p scenarios/partitions && cp "$ROOT"/scenarios/partitions/minority-*.yaml scenarios/partitions
    writes: [../tmp/coverage/code/index.html, ../tmp/coverage/cobertura.xml, ../tmp/coverage/lcov.info]
    tier: full
  - commands: ['^votesim diagnose sosreport-alfa/']
    setup: |
      mkdir -p sosreport-alfa/var/log/cluster sosreport-bravo/var/log/cluster
      cp "$ROOT/harness/tests/data/logs/two/node1.log" sosreport-alfa/var/log/cluster/corosync.log
      cp "$ROOT/harness/tests/data/logs/two/node2.log" sosreport-bravo/var/log/cluster/corosync.log
    prints: In short
  - commands: ['^journalctl .* \| votesim diagnose -$']
    replace: {journalctl --since yesterday: cat carl.log}
    why: this host's journal has no cluster
    prints: was paused
  - commands: ['^ssh NODE cat ']
    replace: {ssh NODE cat /etc/corosync/: 'cat '}
    why: no other host is contacted
    prints: Summary
  - commands: ['^votesim run --report DIR wrong\.yaml$']
    status: 1
    prints: FAILED
    writes: [DIR/index.html]
  - commands: ['^votesim record anna\.log bert\.log ']
    setup: L=$ROOT/harness/tests/data/logs/two && cp "$L/node1.log" anna.log && cp "$L/node2.log" bert.log && cp "$L/corosync.conf" .
  - commands: ['--preempt --seeds 1\.\.100 race\.yaml$']
    setup: |
      cat > race.yaml <<'END'
      scenario: race
      cluster: {nodes: 1}
      steps:
        - start: all
        - run: {node: 1, command: "cd /run; take() { [ -e owner ] || echo $1 >> owner; }; take a & take b & wait; [ $(wc -l < owner) = 1 ]"}
          expect: {exit: 0}
      END
    status: 1
    prints: '100 runs .*: \d+ failed, \d+ passed'
  - commands: ['^votesim replay service\.recording$']
    setup: votesim run -q --programs --record service.recording service.yaml
    tier: gate
  - commands: ['^votesim exec mine\.yaml .* --speed 1 -- bash$']
    replace: {votesim: echo 'sleep 8; corosync-quorumtool -s' | votesim}
    why: there is no terminal
    prints: 'Quorate: +Yes'
    tier: full
  - commands: ['^cc harness/examples/pytest/elector\.c ']
    allow: true
    setup: ln -s "$ROOT/harness" .
  - commands: [' pytest test_elector\.py$']
    allow: true
    setup: ln -s "$ROOT/build" .
    prints: ' 1 passed in '
  - commands: ['\bpytest( -m partition)?$']
    allow: true
    setup: ln -sf "$ROOT/build" . && rm scenarios core test_elector.py && cd "$ROOT/harness/examples/pytest" && cp pytest.ini store.py test_store.py test_partitions.yaml "$V"
    replace: {pytest -m: PYTHONPATH=build/python pytest -m}
    why: the package is not installed
    prints: \d passed
  - commands: ['^votesim swarm --real-core=TREE$']
    replace: {swarm: swarm --runs 2000}
    why: 20,000 runs take seconds
    prints: '0 findings that the built-in core does not have'
  - commands: ['^votesim explore --real-core --against=TREE ']
    prints: ': no change'
  - commands: ['^addr2line -e corosync ']
    allow: true
    setup: cp "$(command -v corosync)" .
    prints: ':(\d+|\?)$'
  - commands: ['^/path/to/votesim ']
    replace: {/path/to/: ./}
  - commands: ['^votesim (run|replay) FILE$']
    page: real-corosync.md
    setup: votesim run --real --record FILE first.yaml
    tier: gate
  - commands: ['^votesim explore DIR --cib DIR$']
    setup: |
      mkdir -p DIR/etc/corosync DIR/var/lib/pacemaker/cib
      cp scenarios/services/corosync.conf DIR/etc/corosync
      cp scenarios/pacemaker/database.xml DIR/var/lib/pacemaker/cib/cib.xml
    replace: {--cib: --depth 1 --seeds 1 --cib}
    why: the whole analysis takes minutes
    status: 1  # the CIB has no fencing
    prints: RESOURCES CAN RUN TWICE
  - commands: ['votesim explore corosync\.conf --cib cib\.xml']
    setup: cp scenarios/pacemaker/database.xml cib.xml
    replace: {--cib: --depth 1 --seeds 1 --cib}
    why: the whole analysis takes minutes
    status: 1  # the CIB has no fencing
    prints: RESOURCES CAN RUN TWICE
  - commands: ['^\./votesim explore corosync\.conf --cib new\.xml ']
    setup: cp scenarios/pacemaker/database.xml new.xml
    status: 1  # the CIB has no fencing
    prints: RESOURCES CAN RUN TWICE
    writes: [tests/cib.xml]
    tier: full
  - commands: ['^\./votesim run --programs .*tests/$']
    setup: |
      rm -f tests/*.yaml && mkdir -p tests
      test -e tests/cib.xml || cp scenarios/pacemaker/database.xml tests/cib.xml
      sed s/database.xml/cib.xml/ scenarios/pacemaker/two-nodes.yaml > tests/two-nodes.yaml
    tier: full
  - commands: ['^votesim swarm corosync\.conf$']
    <<: *setexpected_defect
  - commands: ['^votesim rules ID$']
    replace: {ID: cpg-ghost}
  - commands: ['^votesim (check|run .*) \.$']
    page: votesim.1
    setup: rm -f scenarios core && cp "$ROOT/scenarios/partitions/minority-loses-quorum.yaml" first.yaml

  # ---- the sample jobs ----
  - commands: ['^votesim run .* --tag big ']
    page: github-corosync-nightly.yml
    variables: {SCENARIOS: scenarios}
    tier: full
  - commands: ['^votesim run .* --real=']
    page: github-corosync-nightly.yml
    setup: mkdir -p few/partitions && cp scenarios/partitions/{minority-loses-quorum,pause-and-crash-of-another}.yaml few/partitions
    variables: {SCENARIOS: few}
    why: the whole library takes minutes on real daemons
  - commands: ['^votesim swarm ']
    page: github-corosync-nightly.yml
    variables: {RUNS: "2"}
    why: 300 runs take minutes
    tier: gate
  - commands: ['^votesim explore ']
    page: github-corosync-nightly.yml
    variables: {SCENARIOS: scenarios}
    interrupt: true
    prints: '(?s)\n[1-9]\d* runs?, .*INCOMPLETE: the search was interrupted'
    tier: gate
