# GitLab: run real programs and Pacemaker on virtual nodes. Copy to .gitlab-ci.yml. Virtual nodes need user namespaces, so the
# runner's containers must be privileged. URL is where you got votesim from, and COMMIT a commit or tag of it.
include: {project: OWNER/votesim, ref: COMMIT, file: reports/ci/gitlab.yml}
variables:
  VOTESIM_REPOSITORY: URL
  VOTESIM_VERSION: COMMIT
  VOTESIM_CI_PROGRAMS: "true"
  VOTESIM_CI_PACKAGES: corosync pacemaker pacemaker-cli-utils gcc libc6-dev libvotequorum-dev # what your programs need
