# GitHub Actions: copy to .github/workflows/votesim.yml in the repository that has your scenarios.
name: votesim
on: [push, pull_request]
env:
  VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }} # the URL to clone votesim from
  VOTESIM_VERSION: "a8f5348c2676" # a commit or tag of the repository; change it to upgrade
jobs:
  scenarios:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - name: install the dependencies of votesim
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev corosync
      - name: restore votesim from the cache
        id: cache
        uses: actions/cache/restore@v4
        with:
          path: /opt/votesim
          key: votesim-${{ env.VOTESIM_VERSION }}-debian-12-${{ runner.arch }}
      - name: build votesim
        if: steps.cache.outputs.cache-hit != 'true'
        run: |
          git clone -q "$VOTESIM_REPOSITORY" /tmp/votesim && git -C /tmp/votesim checkout -q "$VOTESIM_VERSION" || exit
          make -C /tmp/votesim -j "$(nproc)" install prefix=/opt/votesim
      # Saved at once, so that a failing scenario does not cost the build.
      - name: save votesim to the cache
        if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v4
        with:
          path: /opt/votesim
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - name: install votesim
        run: ln -s /opt/votesim/bin/votesim /usr/local/bin/
      # The coverage report suggests a command for each gap. With --coverage-min flags=100, the job also fails if coverage is too low.
      - name: run the scenarios
        run: votesim run -j auto -q --strict --junit votesim.xml --markdown votesim.md --github - --report votesim-report --coverage votesim-coverage scenarios/
      - name: run them on corosync's own votequorum # needs x86-64
        run: votesim run -j auto -q --real-core --junit votesim-real-core.xml --github - scenarios/
      - name: show the summary
        if: always()
        run: cat votesim.md >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: |
            votesim.xml
            votesim-real-core.xml
            votesim-report
            votesim-coverage
