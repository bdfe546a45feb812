# GitHub Actions: search the whole corosync daemon each night, also with coverage and sanitizers.
# Copy to .github/workflows/votesim-nightly.yml in corosync's own repository.
# OWNER/votesim is the repository that you got votesim from, and COMMIT a commit or tag of it.
name: votesim nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
env:
  # Defects of corosync that runs with --real may meet (reports/manual/defects.md). They are listed, and do not fail the job.
  KNOWN: --known join-storm --known false-pause --known cpg-ghost
  RUNS: "300" # of each search
jobs:
  search:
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
      - name: build corosync
        env:
          OPTIONS: ${{ matrix.options }}
          FLAGS: ${{ matrix.flags }}
        run: |
          ./autogen.sh
          # shellcheck disable=SC2086 # OPTIONS is a list
          ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var $OPTIONS CFLAGS="$FLAGS" LDFLAGS="$FLAGS"
          make -j "$(nproc)"
      # Runs that real daemons cannot perform, or that need udpu on a build without it, are left out.
      # A sanitizer's report fails its run.
      - name: run the scenario library
        id: library
        run: |
          # shellcheck disable=SC2086 # KNOWN is a list of options
          votesim run -j auto -q --real=. $KNOWN --skip-tag programs --junit votesim-out/library.xml --report votesim-out/report --coverage votesim-out/library-coverage "$SCENARIOS"
      - name: run big clusters on votequorum alone
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' && matrix.build == 'plain' }}
        run: |
          votesim run -q --real-core=. --tag big "$SCENARIOS"
      # The search is guided by the code that it reaches if the build is one for coverage.
      - name: search with random clusters, workloads and faults
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' }}
        env:
          COVERAGE: ${{ matrix.build == 'coverage' && '--coverage votesim-out/search-coverage' || '' }}
        run: |
          # shellcheck disable=SC2086 # KNOWN and COVERAGE are lists of options
          votesim swarm -j auto --real=. --runs "$RUNS" --seed "$GITHUB_SHA/$GITHUB_RUN_ID" $KNOWN $COVERAGE -o votesim-out/found
      # A node rejoins; each node is crashed once after each packet that it sends during the rejoin.
      - name: search for a crash point that breaks the cluster
        if: ${{ !cancelled() && steps.library.outcome != 'skipped' && matrix.build == 'plain' }}
        run: |
          # shellcheck disable=SC2086
          votesim explore -j auto --real=. --step 6 $KNOWN -o votesim-out/found "$SCENARIOS/partitions/minority-loses-quorum.yaml"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: votesim-${{ matrix.build }}
          path: votesim-out
