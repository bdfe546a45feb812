# GitHub Actions: build your daemon, and run `votesim test`. `votesim init` writes the votesim.yaml that this needs.
# Copy to .github/workflows/votesim-programs.yml.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
name: votesim-programs
on: [push, pull_request]
jobs:
  programs:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # for Pacemaker, isolated nodes and parallel runs; probe works without it
    steps:
      - uses: actions/checkout@v7
      - name: install # libdw1 gives a crash its stack; the last three are for scenarios with their tools
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends gcc libc6-dev libvotequorum-dev libdw1 corosync pacemaker pacemaker-cli-utils
      - name: build
        run: gcc -g --coverage mydaemon.c -o mydaemon -lvotequorum
      # To count unit tests too, run them here, and write their lcov file to votesim-results/unit.info.
      - uses: OWNER/votesim/reports/ci/action@COMMIT
