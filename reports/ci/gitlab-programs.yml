# GitLab: build your daemon, probe it, and run your scenarios with it. Copy to .gitlab-ci.yml. probe works in a default container.
# Pacemaker, isolated nodes and parallel runs need Podman, or a privileged Docker container.
# URL is where you got votesim from, and COMMIT a commit or tag of it.
include: {project: OWNER/votesim, ref: COMMIT, file: reports/ci/gitlab.yml}
variables:
  VOTESIM_REPOSITORY: URL
  VOTESIM_VERSION: COMMIT
  VOTESIM_CI_PROGRAMS: "true"
  # libdw1 gives a crash its stack; the last three are for scenarios with their tools
  VOTESIM_CI_PACKAGES: gcc libc6-dev libvotequorum-dev libdw1 corosync pacemaker pacemaker-cli-utils
  # Write this file once, and commit it: votesim probe --baseline probe.baseline --update -- ./mydaemon
  VOTESIM_CI_PROBE: --baseline probe.baseline -- ./mydaemon
  # With requests: --request './ask put $VOTESIM_REQUEST' --state './ask list' -- ./mydaemon. Write any other $ as $$.
  VOTESIM_CI_SCENARIOS: scenarios
  VOTESIM_CI_COVERAGE_MIN: lines=80
  # VOTESIM_CI_OPTIONS: --coverage-exclude 'third_party/*'
votesim:
  script:
    - gcc -g --coverage mydaemon.c -o mydaemon -lvotequorum
    # To count unit tests too, run them here, and write their lcov file to votesim-results/unit.info.
    - bash .votesim/share/doc/votesim/ci/action/steps.sh run
