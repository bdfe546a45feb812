# GitLab: a template to include from your .gitlab-ci.yml. URL is where you got votesim from, and COMMIT a commit or tag of it.
#
#   include: {project: OWNER/votesim, ref: COMMIT, file: reports/ci/gitlab.yml}
#   variables: {VOTESIM_REPOSITORY: URL, VOTESIM_VERSION: COMMIT}
#
# Each input of action/action.yml is a variable here: real-core is VOTESIM_CI_REAL_CORE.
votesim:
  image: debian:12
  cache:
    key: votesim-$VOTESIM_VERSION-$CI_JOB_NAME_SLUG-$VOTESIM_CI_PROGRAMS-$VOTESIM_CI_REAL_CORE
    paths: [.votesim]
    when: always # a failing scenario must not cost the build
  before_script:
    - export VOTESIM_PREFIX="$PWD/.votesim" PATH="$PWD/.votesim/bin:$PATH"
    - |
      if [ ! -e .votesim/complete ]; then
        : "${VOTESIM_REPOSITORY:?set it to the URL of votesim}" "${VOTESIM_VERSION:?set it to a commit or tag of votesim}"
        apt-get update -q && apt-get install -y -q --no-install-recommends git ca-certificates || exit
        git clone -q "$VOTESIM_REPOSITORY" /tmp/votesim && git -C /tmp/votesim checkout -q "$VOTESIM_VERSION" || exit
        bash /tmp/votesim/reports/ci/action/steps.sh build || exit
        touch .votesim/complete
      fi
    - bash .votesim/share/doc/votesim/ci/action/steps.sh packages
  script:
    - bash .votesim/share/doc/votesim/ci/action/steps.sh run
  artifacts:
    when: always
    paths: [votesim-results]
    reports:
      junit: votesim-results/*/junit.xml
      codequality: votesim-results/built-in/code-quality.json
