# GitHub Actions: test each change to corosync. Copy to .github/workflows/votesim.yml in corosync's own repository.
name: votesim
on: [push, pull_request]
jobs:
  judge:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # virtual nodes need user namespaces, which unprivileged containers forbid
    steps:
      - name: install votesim and the build dependencies of corosync
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libqb-dev autoconf automake libtool pkg-config groff libknet-dev
          git config --global --add safe.directory '*'
          git clone --depth 1 "$VOTESIM_REPOSITORY" /tmp/votesim
          make -C /tmp/votesim -j "$(nproc)" install
        env:
          VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }}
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
          cd /tmp/votesim/scenarios
          votesim run -j 4 -q --strict --real="$GITHUB_WORKSPACE" --junit "$GITHUB_WORKSPACE/votesim.xml" partitions/minority-loses-quorum.yaml partitions/rolling-restart.yaml partitions/three-way-split.yaml partitions/boot-apart-and-merge.yaml partitions/even-split.yaml recipes/rolling-reboot.yaml
      # A node rejoins; each node is crashed once after each packet that it sends during the rejoin.
      - name: search for a crash point that breaks the cluster
        if: always()
        run: |
          votesim explore -j 4 --real="$GITHUB_WORKSPACE" --step 6 -o votesim-found /tmp/votesim/scenarios/partitions/minority-loses-quorum.yaml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: |
            votesim.xml
            votesim-found
