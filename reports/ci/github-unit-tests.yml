# GitHub Actions: cmocka and pytest suites that use libvotesim. Copy to .github/workflows/votesim-unit-tests.yml.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
name: votesim-unit-tests
on: [push, pull_request]
jobs:
  unit-tests:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v7
      # pkg-config, CMake and Python find votesim in the steps that follow.
      - uses: OWNER/votesim/reports/ci/action@COMMIT
        with:
          scenarios: ""
          real-core: false
          programs: true # for tests that run your daemon
          # The example test_tickets.py runs corosync-quorumtool.
          packages: gcc make libc6-dev pkg-config libvotequorum-dev libcmocka-dev python3-pytest python3-hypothesis corosync
      - name: cmocka
        run: make -C tests/cmocka check
      - name: pytest
        if: ${{ !cancelled() }}
        run: python3 -m pytest --junitxml votesim-results/pytest.xml tests/pytest
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: votesim-unit-tests
          path: votesim-results
