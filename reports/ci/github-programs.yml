# GitHub Actions: run real programs and Pacemaker on virtual nodes. Copy to .github/workflows/votesim-programs.yml in the
# repository that has your scenarios.
name: votesim-programs
on: [push, pull_request]
jobs:
  programs:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - uses: actions/checkout@v4
      - name: install votesim and the dependencies of your programs
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libxml2-dev libqb-dev corosync libvotequorum-dev pacemaker pacemaker-cli-utils
          git clone --depth 1 "$VOTESIM_REPOSITORY" /tmp/votesim
          make -C /tmp/votesim -j "$(nproc)" install
        env:
          VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }}
      - name: run the scenarios with their programs
        run: |
          votesim run --programs -j 2 -q --strict --junit votesim.xml --github - scenarios/
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: votesim.xml
