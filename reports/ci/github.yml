# GitHub Actions: copy to .github/workflows/votesim.yml in the repository that has your votesim.yaml, or scenarios/.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
name: votesim
on: [push, pull_request]
jobs:
  scenarios:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v7
      - uses: OWNER/votesim/reports/ci/action@COMMIT
