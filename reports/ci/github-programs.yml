# GitHub Actions: run real programs and Pacemaker on virtual nodes. Copy to .github/workflows/votesim-programs.yml in the
# repository that has your scenarios.
name: votesim-programs
on: [push, pull_request]
env:
  VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }} # the URL to clone votesim from
  VOTESIM_VERSION: "a8f5348c2676" # a commit or tag of the repository; change it to upgrade
jobs:
  programs:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - uses: actions/checkout@v4
      - name: install the dependencies of votesim and of your programs
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libxml2-dev libqb-dev corosync libvotequorum-dev pacemaker pacemaker-cli-utils
      - name: restore votesim from the cache
        id: cache
        uses: actions/cache/restore@v4
        with:
          path: /opt/votesim
          key: votesim-programs-${{ env.VOTESIM_VERSION }}-debian-12-${{ runner.arch }}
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
      - name: run the scenarios with their programs
        run: |
          votesim run --programs -j 2 -q --strict --junit votesim.xml --github - --report votesim-report --coverage votesim-coverage scenarios/
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: |
            votesim.xml
            votesim-report
            votesim-coverage
