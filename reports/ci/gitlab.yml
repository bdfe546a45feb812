# GitLab: a template to include from your .gitlab-ci.yml. URL is where you got votesim from, and COMMIT a commit or tag of it.
#
#   include: {project: OWNER/votesim, ref: COMMIT, file: reports/ci/gitlab.yml}
#   variables: {VOTESIM_REPOSITORY: URL, VOTESIM_VERSION: COMMIT}
#
# `project` reaches only your own GitLab instance. From anywhere else: include: {remote: RAW_URL_OF_THIS_FILE}
# With a votesim.yaml, that is all: the job runs `votesim test`.
# Each input of action/action.yml is a variable here: real-core is VOTESIM_CI_REAL_CORE.
votesim:
  image: debian:12
  variables:
    # GitLab expands $NAME in VOTESIM_CI_PROBE. steps.sh turns this marker back into $VOTESIM_REQUEST; write any other $ as $$.
    VOTESIM_REQUEST: "@VOTESIM_REQUEST@"
  cache:
    key: votesim-$VOTESIM_VERSION-$CI_JOB_NAME_SLUG-$VOTESIM_CI_PROGRAMS-$VOTESIM_CI_REAL_CORE
    paths: [.votesim]
    when: always # a failing scenario must not cost the build
  before_script:
    - export VOTESIM_PREFIX="$PWD/.votesim" PATH="$PWD/.votesim/bin:$PATH"
    - |
      image=$(cat /etc/os-release; command -v corosync || true; ls votesim.yaml 2>/dev/null || true) # a cached build suits only the image and the kind of project that made it
      if [ "$(cat .votesim/complete 2>/dev/null)" != "$image" ]; then
        rm -rf .votesim
        : "${VOTESIM_REPOSITORY:?set it to the URL of votesim}" "${VOTESIM_VERSION:?set it to a commit or tag of votesim}"
        apt-get update -q && apt-get install -y -q --no-install-recommends git ca-certificates || exit
        git clone -q "$VOTESIM_REPOSITORY" /tmp/votesim && git -C /tmp/votesim checkout -q "$VOTESIM_VERSION" || exit
        bash /tmp/votesim/reports/ci/action/steps.sh build || exit
        echo "$image" > .votesim/complete
      fi
    - bash .votesim/share/doc/votesim/ci/action/steps.sh packages
  script:
    - bash .votesim/share/doc/votesim/ci/action/steps.sh run
  artifacts:
    when: always
    paths: [votesim-results]
    reports:
      junit: votesim-results/junit.xml
      codequality: votesim-results/code-quality.json
      coverage_report: {coverage_format: cobertura, path: votesim-results/coverage/cobertura.xml} # of instrumented programs
