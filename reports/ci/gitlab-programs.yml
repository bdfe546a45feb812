# GitLab: run real programs and Pacemaker on virtual nodes. Copy to .gitlab-ci.yml in the repository that has your
# scenarios, or include it from there. Virtual nodes need user namespaces, so the runner's containers must be privileged.
votesim:
  image: debian:12
  before_script:
    - apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev libxml2-dev libqb-dev corosync libvotequorum-dev pacemaker pacemaker-cli-utils
    - git clone --depth 1 "$VOTESIM_REPOSITORY" /tmp/votesim
    - make -C /tmp/votesim -j "$(nproc)" install
  script:
    - votesim run --programs -j 2 -q --strict --junit votesim.xml --gitlab votesim-quality.json scenarios/
  artifacts:
    when: always
    reports:
      junit: votesim.xml
      codequality: votesim-quality.json
