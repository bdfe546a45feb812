# GitLab: build your daemon, and run `votesim test`. `votesim init` writes the votesim.yaml that this needs.
# Copy to .gitlab-ci.yml. probe works in a default container.
# Pacemaker, isolated nodes and parallel runs need Podman, or a privileged Docker container.
# URL is where you got votesim from, and COMMIT a commit or tag of it.
include: {project: OWNER/votesim, ref: COMMIT, file: reports/ci/gitlab.yml}
variables:
  VOTESIM_REPOSITORY: URL
  VOTESIM_VERSION: COMMIT
  # libdw1 gives a crash its stack; the last three are for scenarios with their tools
  VOTESIM_CI_PACKAGES: gcc libc6-dev libvotequorum-dev libdw1 corosync pacemaker pacemaker-cli-utils
votesim:
  script:
    - gcc -g --coverage mydaemon.c -o mydaemon -lvotequorum
    # To count unit tests too, run them here, and write their lcov file to votesim-results/unit.info.
    - bash .votesim/share/doc/votesim/ci/action/steps.sh run
