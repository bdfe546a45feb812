# GitHub Actions: test each change to corosync. Copy to .github/workflows/votesim.yml in corosync's own repository.
name: votesim
on: [push, pull_request]
env:
  VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }} # the URL to clone votesim from
  VOTESIM_VERSION: "e05cfab62600" # a commit or tag of the repository; change it to upgrade
jobs:
  judge:
    runs-on: ubuntu-latest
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
        run: |
          ./autogen.sh
          ./configure --prefix=/usr --sysconfdir=/etc --localstatedir=/var
          make -j "$(nproc)"
      - name: run scenarios against this build
        run: |
          cd /opt/votesim/share/votesim/scenarios
          votesim run -j auto -q --strict --real="$GITHUB_WORKSPACE" --junit "$GITHUB_WORKSPACE/votesim.xml" --report "$GITHUB_WORKSPACE/votesim-report" partitions/minority-loses-quorum.yaml partitions/rolling-restart.yaml partitions/three-way-split.yaml partitions/boot-apart-and-merge.yaml partitions/even-split.yaml recipes/rolling-reboot.yaml
      # A node rejoins; each node is crashed once after each packet that it sends during the rejoin.
      - name: search for a crash point that breaks the cluster
        if: always()
        run: |
          votesim explore -j auto --real="$GITHUB_WORKSPACE" --step 6 -o votesim-found /opt/votesim/share/votesim/scenarios/partitions/minority-loses-quorum.yaml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: |
            votesim.xml
            votesim-report
            votesim-found
