# GitHub Actions: run real programs and Pacemaker on virtual nodes. Copy to .github/workflows/votesim-programs.yml.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
name: votesim-programs
on: [push, pull_request]
jobs:
  programs:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - uses: actions/checkout@v5
      - uses: OWNER/votesim/reports/ci/action@COMMIT
        with:
          programs: true
          packages: corosync pacemaker pacemaker-cli-utils gcc libc6-dev libvotequorum-dev # what your programs need
