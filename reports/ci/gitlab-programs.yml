# GitLab: run real programs and Pacemaker on virtual nodes. Copy to .gitlab-ci.yml in the repository that has your
# scenarios, or include it from there. Virtual nodes need user namespaces, so the runner's containers must be privileged.
votesim:
  image: debian:12
  variables: # also set VOTESIM_REPOSITORY, the URL to clone votesim from
    VOTESIM_VERSION: "a8f5348c2676" # a commit or tag of the repository; change it to upgrade
  cache:
    key: votesim-programs-$VOTESIM_VERSION-debian-12
    paths: [.votesim]
    when: always # a failing scenario must not cost the build
  before_script:
    - apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libxml2-dev libqb-dev corosync libvotequorum-dev pacemaker pacemaker-cli-utils
    - |
      if [ ! -e .votesim/complete ]; then
        git clone -q "$VOTESIM_REPOSITORY" /tmp/votesim && git -C /tmp/votesim checkout -q "$VOTESIM_VERSION" || exit
        make -C /tmp/votesim -j "$(nproc)" install prefix="$PWD/.votesim"
        touch .votesim/complete
      fi
    - ln -s "$PWD/.votesim/bin/votesim" /usr/local/bin/
  script:
    - votesim run --programs -j 2 -q --strict --junit votesim.xml --gitlab votesim-quality.json --report votesim-report --coverage votesim-coverage scenarios/
  artifacts:
    when: always
    paths: [votesim-report, votesim-coverage]
    reports:
      junit: votesim.xml
      codequality: votesim-quality.json
