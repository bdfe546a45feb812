# GitLab: copy to .gitlab-ci.yml in the repository that has your scenarios, or include it from there.
votesim:
  image: debian:12
  before_script:
    - apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev
    - git clone --depth 1 "$VOTESIM_REPOSITORY" /tmp/votesim
    - make -C /tmp/votesim -j "$(nproc)" install
  script:
    # The coverage report suggests a command for each gap. With --coverage-min rules=50, the job also fails if coverage is too low.
    - votesim run -j 4 -q --strict --junit votesim.xml --gitlab votesim-quality.json --coverage votesim-coverage scenarios/
  artifacts:
    when: always
    paths: [votesim-coverage]
    reports:
      junit: votesim.xml
      codequality: votesim-quality.json
