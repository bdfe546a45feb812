#!/bin/bash
# The steps that the GitHub action and the GitLab template share.
# The logic of a job is in votesim: `run` only passes the inputs to it, and its reports to the CI service.
# usage: steps.sh packages | key | build | environment | run
#
# VOTESIM_PREFIX is where votesim is installed. Each input of action.yml is a variable: real-core is VOTESIM_CI_REAL_CORE.
set -euo pipefail

results=votesim-results

fail() {
	echo "votesim: $*" >&2
	exit 2
}

# A misspelt value must not switch a check off.
boolean() {
	case ${!1:-$2} in
	true | false) echo "${!1:-$2}" ;;
	*) fail "$1 is '${!1}': expected true or false" ;;
	esac
}

strict=$(boolean VOTESIM_CI_STRICT true)
real_core=$(boolean VOTESIM_CI_REAL_CORE true)
has_project=$([ -e votesim.yaml ] && echo true || echo false)
[ "${VOTESIM_CI_PROGRAMS:-auto}" != auto ] || VOTESIM_CI_PROGRAMS=$has_project
programs=$(boolean VOTESIM_CI_PROGRAMS false)
[ -z "${VOTESIM_CI_PROBE:-}" ] || [ "$programs" = true ] || fail "probe needs virtual nodes: set programs (VOTESIM_CI_PROGRAMS) to true"

# GitLab expands $VOTESIM_REQUEST in a variable, before probe can. So gitlab.yml defines it as this marker, which is turned back here.
request_marker=@VOTESIM_REQUEST@
if [ "${VOTESIM_REQUEST:-}" = $request_marker ]; then
	unset VOTESIM_REQUEST
	VOTESIM_CI_PROBE=$(sed -E "s/$request_marker([[:alnum:]_])/\${VOTESIM_REQUEST}\\1/g; s/$request_marker/\$VOTESIM_REQUEST/g" <<<"${VOTESIM_CI_PROBE:-}")
fi

checkout() {
	cd "$(dirname "$0")/../../.."
}

# Splits $2 into the array $1. Quotes group words; nothing is expanded.
split() {
	xargs true <<<"$2" 2>/dev/null || fail "unmatched quote in: $2"
	mapfile -d '' "$1" < <(xargs -r printf '%s\0' <<<"$2")
}

as_root() {
	if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# RHEL and its derivatives keep headers and corosync in repositories that are disabled by default.
install_rpms() {
	local name rest repositories=()

	rpm -q --quiet --whatprovides "$@" && return
	if ! command -v dnf >/dev/null; then
		as_root zypper --non-interactive install --no-recommends "$@"
		return
	fi
	while read -r name rest; do
		case $name in crb | powertools | ha | highavailability) repositories+=("--enablerepo=$name") ;; esac
	done < <(dnf -q repolist --all)
	as_root dnf install -y "${repositories[@]}" "$@"
}

has_rpms() {
	! command -v apt-get >/dev/null && command -v dnf zypper >/dev/null
}

packages() {
	local names=(findutils gawk libyaml-devel)

	# There, the cached build contains neither libyaml nor corosync.
	[ "$real_core" = false ] || PATH=$PATH:/usr/local/sbin command -v corosync >/dev/null || names+=(corosync)
	! has_rpms || install_rpms "${names[@]}"
	split names "${VOTESIM_CI_PACKAGES:-}"
	[ ${#names[@]} != 0 ] || return 0
	if has_rpms; then
		install_rpms "${names[@]}"
		return
	fi
	as_root apt-get update -q
	as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "${names[@]}"
}

# The cache key covers the sources, so the action may be named by a branch or a tag as well as by a commit.
# The build includes corosync only if the system has none, so the key covers the packages too.
key() {
	local digest

	checkout
	digest=$({
		echo "$programs $real_core ${VOTESIM_CI_PACKAGES:-}"
		PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin command -v corosync || true
		cat /etc/os-release
		find Makefile core sim scenarios harness reports -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
	} | sha256sum)
	echo "votesim-$(uname -m)-${digest:0:32}"
}

build() {
	local machine=0 task=build rpms=(gcc make diffutils xxhash-devel)

	checkout
	[ "$programs" = false ] || machine=1 task=run rpms+=(libxml2-devel libqb-devel)
	unset CC AR CFLAGS CPPFLAGS LDFLAGS # the job has set them for its own code
	if has_rpms; then install_rpms "${rpms[@]}"; else harness/setup.sh $task; fi
	# Only votesim's Makefile finds this compiler, so the job keeps its own gcc and gcov.
	harness/make/compiler.sh >/dev/null || harness/make/get_gcc.sh build/gcc-16
	objects=$(mktemp -d)
	trap 'rm -rf "$objects"' EXIT
	make --no-print-directory install DEBUG= PORTABLE=1 MACHINE=$machine BUILD="$objects" prefix="$VOTESIM_PREFIX"
	[ "$real_core" = false ] || harness/make/get_corosync.sh "$VOTESIM_PREFIX/bin/votesim" "$VOTESIM_PREFIX/libexec/votesim/corosync" ||
		fail "install corosync, or set real-core (VOTESIM_CI_REAL_CORE) to false"
}

environment() {
	echo "VOTESIM_PREFIX=$VOTESIM_PREFIX"
	echo "PKG_CONFIG_PATH=$VOTESIM_PREFIX/lib/pkgconfig${PKG_CONFIG_PATH:+:$PKG_CONFIG_PATH}"
	echo "CMAKE_PREFIX_PATH=$VOTESIM_PREFIX${CMAKE_PREFIX_PATH:+:$CMAKE_PREFIX_PATH}"
	echo "PYTHONPATH=$VOTESIM_PREFIX/lib/python3/dist-packages${PYTHONPATH:+:$PYTHONPATH}"
}

# Sets the array `words` to the arguments of `votesim --job`, which is `votesim test` with the action's inputs.
job_arguments() {
	local scenarios=${VOTESIM_CI_SCENARIOS-auto} probe=${VOTESIM_CI_PROBE:-} minimum=${VOTESIM_CI_COVERAGE_MIN:-} each list matches

	[ -n "$scenarios$probe" ] || scenarios=auto
	[ "$scenarios$probe${VOTESIM_CI_OPTIONS:-}$minimum$strict" = autotrue ] || words+=(has-inputs)
	[ -n "$scenarios" ] || words+=(only-probe)
	[ "$strict" = false ] || words+=(strict)
	[ "$real_core" = false ] || words+=(real-core)
	[ "$programs" = false ] || words+=(--programs)
	words+=("$@")
	split list "$minimum"
	[ ! -f "$minimum" ] || list=("$minimum")
	words+=("${list[@]/#/--coverage-min=}")
	split list "${VOTESIM_CI_OPTIONS:-}"
	words+=("${list[@]}")
	if [ "$scenarios" = auto ] && [ "$has_project" = true ]; then scenarios=; elif [ "$scenarios" = auto ]; then scenarios=scenarios; fi
	split list "$scenarios"
	for each in "${list[@]}"; do
		mapfile -t matches < <(compgen -G "$each" | LC_ALL=C sort)
		words+=("${matches[@]:-$each}")
	done
	split list "$probe"
	[ -z "$probe" ] || words+=(--probe "${list[@]}")
}

run() {
	local words=() status=0

	if [ -z "${GITHUB_ACTIONS:-}" ]; then
		job_arguments --gitlab $results/code-quality.json
		exec votesim --job "${words[@]}"
	fi
	job_arguments --github $results/annotations --markdown $results/summary.md
	rm -f $results/annotations $results/summary.md
	votesim --job "${words[@]}" || status=$?
	[ ! -e $results/annotations ] || cat $results/annotations
	{ cat $results/summary.md 2>/dev/null || echo "votesim exited with status $status. The job's log has the reason."; } >>"$GITHUB_STEP_SUMMARY"
	exit $status
}

case ${1:-} in
packages | key | build | environment | run) "$1" ;;
*) fail "usage: steps.sh packages | key | build | environment | run" ;;
esac
