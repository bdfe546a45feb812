# GitHub Actions: test each change to corosync. Copy to .github/workflows/votesim.yml in corosync's own repository.
name: votesim
on: [push, pull_request]
env:
  VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }} # the URL to clone votesim from
  VOTESIM_VERSION: "a8f5348c2676" # a commit or tag of the repository; change it to upgrade
  SCENARIOS: /opt/votesim/share/votesim/scenarios
  # Defects of corosync that the searches with --real may meet (reports/manual/defects.md). They are listed, and do not fail the job.
  KNOWN: --known join-storm --known false-pause --known cpg-ghost
  RUNS: "300" # of each search
jobs:
  judge:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        include:
          # Without --enable-debug, configure appends -O3.
          - {build: plain, options: "", flags: -g}
          - {build: coverage, options: --enable-debug, flags: -g --coverage}
          - {build: sanitizers, options: --enable-debug, flags: "-g -fsanitize=address,undefined -fno-sanitize=alignment"}
    name: ${{ matrix.build }}
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - name: install the dependencies of votesim and corosync
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libqb-dev autoconf automake libtool pkg-config groff libknet-dev
          git config --global --add safe.directory '*'
      - name: restore votesim from the cache
        id: cache
        uses: actions/cache/restore@v4
        with:
          path: /opt/votesim
          key: votesim-corosync-${{ env.VOTESIM_VERSION }}-debian-12-${{ runner.arch }}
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
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the version comes from the tags
      - name: build corosync
        id: build
        env:
          OPTIONS: ${{ matrix.options }}
          FLAGS: ${{ matrix.flags }}
        run: |
          ./autogen.sh
          # shellcheck disable=SC2086 # OPTIONS is a list
          ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var $OPTIONS CFLAGS="$FLAGS" LDFLAGS="$FLAGS"
          make -j "$(nproc)"
      # These two fail on each change of votequorum's behaviour. If it is intended, add --known reference-model, and
      # review what the comparison with the previous commit lists (reports/manual/real-core.md).
      - name: check votequorum under all rules
        if: matrix.build != 'sanitizers'
        run: |
          votesim run -j auto -q --real-core=. --junit votesim-out/votequorum.xml "$SCENARIOS"
      - name: search votequorum
        if: ${{ !cancelled() && steps.build.outcome == 'success' && matrix.build != 'sanitizers' }}
        run: |
          votesim swarm -j auto --real-core=. --seed "$GITHUB_SHA" -o votesim-out/found
      # Runs that real daemons cannot perform, or that need udpu on a build without it, are left out.
      # A sanitizer's report fails its run.
      - name: run the scenario library
        id: library
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: |
          votesim run -j auto -q --real=. --junit votesim-out/library.xml --report votesim-out/report --coverage votesim-out/library-coverage "$SCENARIOS"
      # The search is guided by the code that it reaches if the build is one for coverage.
      - name: search with random clusters, workloads and faults
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' }}
        env:
          COVERAGE: ${{ matrix.build == 'coverage' && '--coverage votesim-out/search-coverage' || '' }}
        run: |
          # shellcheck disable=SC2086 # KNOWN and COVERAGE are lists of options
          votesim swarm -j auto --real=. --runs "$RUNS" --seed "$GITHUB_SHA" $KNOWN $COVERAGE -o votesim-out/found
      # A node rejoins; each node is crashed once after each packet that it sends during the rejoin.
      - name: search for a crash point that breaks the cluster
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' && matrix.build == 'plain' }}
        run: |
          # shellcheck disable=SC2086
          votesim explore -j auto --real=. --step 6 $KNOWN -o votesim-out/found "$SCENARIOS/partitions/minority-loses-quorum.yaml"
      # In a pull request the previous commit is the target branch.
      - name: build the previous commit
        id: previous
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' && matrix.build == 'plain' }}
        run: |
          git worktree add ../previous HEAD^
          cd ../previous
          ./autogen.sh
          ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var
          make -j "$(nproc)"
      # Only a new violation fails it.
      - name: list what is new, gone or unchanged in votequorum
        if: ${{ !cancelled() && steps.previous.outcome == 'success' }}
        run: |
          votesim swarm -j auto --real-core=../previous --against=. --seed "$GITHUB_SHA" -o votesim-out/changes
      - name: compare results and timing with the previous commit
        if: ${{ !cancelled() && steps.previous.outcome == 'success' }}
        run: |
          votesim run -j auto --real=../previous --against=. --margin 1s "$SCENARIOS/partitions"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim-${{ matrix.build }}
          path: votesim-out
