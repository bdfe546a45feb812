# GitLab: copy to .gitlab-ci.yml in the repository that has your scenarios, or include it from there.
votesim:
  image: debian:12
  variables: # also set VOTESIM_REPOSITORY, the URL to clone votesim from
    VOTESIM_VERSION: "a8f5348c2676" # a commit or tag of the repository; change it to upgrade
  cache:
    key: votesim-$VOTESIM_VERSION-debian-12
    paths: [.votesim]
    when: always # a failing scenario must not cost the build
  before_script:
    - apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev corosync
    - |
      if [ ! -e .votesim/complete ]; then
        git clone -q "$VOTESIM_REPOSITORY" /tmp/votesim && git -C /tmp/votesim checkout -q "$VOTESIM_VERSION" || exit
        make -C /tmp/votesim -j "$(nproc)" install prefix="$PWD/.votesim"
        touch .votesim/complete
      fi
    - ln -s "$PWD/.votesim/bin/votesim" /usr/local/bin/
  script:
    # The coverage report suggests a command for each gap. With --coverage-min flags=100, the job also fails if coverage is too low.
    - votesim run -j auto -q --strict --junit votesim.xml --gitlab votesim-quality.json --report votesim-report --coverage votesim-coverage scenarios/
    # The same on corosync's own votequorum, which needs x86-64.
    - votesim run -j auto -q --real-core --junit votesim-real-core.xml scenarios/
  artifacts:
    when: always
    paths: [votesim-report, votesim-coverage, votesim-real-core.xml]
    reports:
      junit: votesim.xml
      codequality: votesim-quality.json
