# GitHub Actions: compare each commit of corosync with its parent. What the parent does too cannot fail this job.
# Copy to .github/workflows/votesim.yml in corosync's own repository. github-corosync-nightly.yml has the long searches.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
#
# If a change of behaviour is intended, end the message of any of its commits with this trailer:
#     Votesim-Known: reference-model
# A new finding needs a further trailer, with the id that the job prints.
name: votesim
on: [push, pull_request]
env:
  RUNS: "20000" # of the search in votequorum
  DAEMON_RUNS: "7" # of the search with whole daemons
jobs:
  compare:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - uses: OWNER/votesim/reports/ci/action@COMMIT
        with:
          scenarios: ""
          real-core: false
          programs: true
          packages: git ca-certificates gcc make libc6-dev autoconf automake libtool pkg-config groff libqb-dev libknet-dev
      - name: set up git, and find the scenario library
        run: |
          git config --global --add safe.directory '*'
          echo "SCENARIOS=$VOTESIM_PREFIX/share/votesim/scenarios" >> "$GITHUB_ENV"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version comes from the tags
      # In a pull request the parent is the target branch.
      - name: build the commit and its parent
        id: build
        run: |
          git worktree add ../previous HEAD^
          for tree in . ../previous; do
            (cd "$tree" && ./autogen.sh && ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var && make -j "$(nproc)")
          done
      - name: read which changes are intended
        run: |
          known=$(git log --format='%(trailers:key=Votesim-Known,valueonly)' HEAD^..HEAD | sed -n 's/^[[:alnum:]-]\{1,\}$/--known=&/p' | xargs)
          echo "KNOWN=$known" >> "$GITHUB_ENV"
      - name: compare votequorum in the scenario library
        run: |
          # shellcheck disable=SC2086 # KNOWN is a list of options
          votesim run -j auto --real-core=../previous --against=. $KNOWN --skip-tag big --skip-tag programs "$SCENARIOS"
      - name: compare votequorum in random runs
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: |
          # shellcheck disable=SC2086
          votesim swarm -j auto --real-core=../previous --against=. $KNOWN --runs "$RUNS" --seed "$GITHUB_SHA" -o votesim-out
      # This adds totem, cpg, cmap, cfg, the client libraries and timing. The nightly job runs big clusters and the rest of the library.
      - name: compare whole daemons and their client libraries
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: |
          # shellcheck disable=SC2086
          votesim run -j auto --real=../previous --against=. $KNOWN "$SCENARIOS/flags" "$SCENARIOS/errors" "$SCENARIOS/clients" "$SCENARIOS/hazards" "$SCENARIOS/recipes" "$SCENARIOS/daemons"
      # Only real daemons can reload links, so the library does not have this scenario.
      - name: compare whole daemons in random runs, and in a reload of links
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: |
          # shellcheck disable=SC2086
          votesim swarm -j auto --real=../previous --against=. $KNOWN --runs "$DAEMON_RUNS" --seed "$GITHUB_SHA" -o votesim-out/daemons
          cat > reloaded-links.yaml <<END
          scenario: a-reload-removes-and-adds-a-link
          cluster: {nodes: 2, links: 2}
          steps:
            - start: all
            - reload: {links: 1}
            - restart: 2
            - reload: {links: 2}
              expect: {members: [1, 2]}
          END
          # shellcheck disable=SC2086
          votesim run --real=../previous --against=. $KNOWN reloaded-links.yaml
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: votesim
          path: votesim-out
