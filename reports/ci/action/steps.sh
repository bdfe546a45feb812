#!/bin/bash
# The steps that the GitHub action and the GitLab template share.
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
	if has_rpms; then install_rpms "${rpms[@]}"; else harness/setup.sh $task; fi
	unset CC AR CFLAGS CPPFLAGS LDFLAGS # the job has set them for its own code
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

# If there is a sum, the job's summary has no other table of coverage.
summary_of() {
	awk -v has_sum="$has_sum" '
		has_sum == "true" && !seen && $0 == "### Coverage" { seen = skips = 1; next }
		!/^(\||Excluded: |$)/ { skips = 0 }
		!skips' "$1"
}

# Moves each --coverage-exclude from the array $1 to the array `exclusions`, which applies to the sum.
extract_exclusions() {
	local -n words=$1

	set -- "${words[@]}"
	words=()
	while [ $# != 0 ] && [ "$1" != -- ]; do
		case $1 in
		--coverage-exclude=*) exclusions+=("$1") ;;
		--coverage-exclude)
			[ $# != 1 ] || fail "--coverage-exclude expects a pattern"
			exclusions+=("$1=$2")
			shift
			;;
		*) words+=("$1") ;;
		esac
		shift
	done
	words+=("$@")
}

# A command prints its coverage last. If there is a sum, the log shows only that.
without_coverage() {
	if [ "$has_sum" = true ]; then sed -u -E '/^(code|program|flag) coverage(:| of |$)/,$d'; else cat; fi
}

# usage: run_on DIRECTORY TITLE COMMAND ARGUMENT...
run_on() {
	local to=$results/$1 core=${1%-core} title=$2 command=$3 result=0 format=(--gitlab "$results/$1/code-quality.json")

	shift 3
	[ "$command" = run ] || core=built-in
	[ -z "${GITHUB_ACTIONS:-}" ] || format=(--github "$to/annotations")
	echo "Running the scenarios on $title"
	rm -rf "$to"
	votesim "$command" -j auto -q --junit "$to/junit.xml" --markdown "$to/summary.md" --report "$to/report" \
		"${format[@]}" "$@" | without_coverage || result=$?
	# GitLab keeps only one of the test cases that have the same name.
	[ ! -e "$to/junit.xml" ] || sed -i -E "s/^( *<testcase classname=\"[^\"]*\" name=\"[^\"]*)\"/\\1 ($core core)\"/" "$to/junit.xml"
	[ ! -e "$to/annotations" ] || annotations+=("core=the $core core" "$to/annotations")
	if [ -n "${GITHUB_STEP_SUMMARY:-}" ]; then
		printf '# On %s\n\n' "$title"
		summary_of "$to/summary.md" 2>/dev/null || echo "Nothing ran: votesim exited with status $result. The job's log has the reason."
		echo
	fi >>"${GITHUB_STEP_SUMMARY:-/dev/null}"
	status=$((result > status ? result : status))
}

run_scenarios() {
	local patterns pattern matches paths=() built_in=(--coverage "$results/coverage" "${thresholds[@]}" "${exclusions[@]}")

	[ "$has_sum" = false ] || built_in=(--coverage "$results/built-in/coverage")
	split patterns "${VOTESIM_CI_SCENARIOS:-scenarios}"
	for pattern in "${patterns[@]}"; do
		mapfile -t matches < <(compgen -G "$pattern" | LC_ALL=C sort)
		paths+=("${matches[@]:-$pattern}")
	done
	[ "$programs" = false ] || options+=(--programs)
	[ "$strict" = false ] || built_in+=(--strict)
	run_on built-in "the built-in core" run "${built_in[@]}" "${options[@]}" "${paths[@]}"
	# Without --strict, which would fail each scenario that only the built-in core can perform.
	[ "$real_core" = false ] || run_on real-core "corosync's own votequorum" run --real-core "${options[@]}" "${paths[@]}"
}

run_probe() {
	local arguments options=(-o "$results/probe/scenarios" --coverage "$results/probe/coverage")

	split arguments "$VOTESIM_CI_PROBE"
	[ "$strict" = false ] || options+=(--strict)
	run_on probe "your program, with votesim probe" probe "${options[@]}" "${arguments[@]}"
}

# Earlier steps of the job can leave theirs here too.
coverage_inputs() {
	compgen -G "$results/*.info" || true
	compgen -G "$results/*/coverage" || true
}

add_up_coverage() {
	local to=$results/coverage inputs result=0 format=(--gitlab "$results/coverage/code-quality.json")

	mapfile -t inputs < <(coverage_inputs)
	[ ${#inputs[@]} != 0 ] || [ "$status" = 0 ] || return 0
	[ -z "${GITHUB_ACTIONS:-}" ] || format=(--github -)
	echo "Adding up the coverage"
	votesim coverage -q -o "$to" --junit "$to/junit.xml" --markdown "$to/summary.md" "${format[@]}" \
		"${thresholds[@]}" "${exclusions[@]}" "${inputs[@]}" || result=$?
	{
		printf '# All tests together\n\n'
		cat "$to/summary.md" 2>/dev/null || echo "The coverage could not be added up. The job's log has the reason."
	} >>"${GITHUB_STEP_SUMMARY:-/dev/null}"
	status=$((result > status ? result : status))
}

has_scenarios() {
	[ -z "${VOTESIM_CI_PROBE:-}" ] || [ -n "${VOTESIM_CI_SCENARIOS-scenarios}" ]
}

# GitLab reads one code quality report for each job. Each of ours is a JSON array.
merge_code_quality() {
	local file issues all=

	for file in "$results"/{probe,built-in,coverage}/code-quality.json; do
		[ -e "$file" ] || continue
		issues=$(sed '1s/^\[//; $s/\]$//' "$file")
		[[ $issues != *'{'* ]] || all+=${all:+,}$issues
	done
	mkdir -p "$results"
	printf '[%s]\n' "$all" >"$results/code-quality.json"
}

run() {
	local status=0 annotations=() thresholds=() exclusions=() has_sum=false options arguments minimums minimum

	split options "${VOTESIM_CI_OPTIONS:-}"
	split arguments "${VOTESIM_CI_PROBE:-}"
	extract_exclusions options
	extract_exclusions arguments
	split minimums "${VOTESIM_CI_COVERAGE_MIN:-}"
	[ ! -f "${VOTESIM_CI_COVERAGE_MIN:-}" ] || minimums=("$VOTESIM_CI_COVERAGE_MIN")
	for minimum in "${minimums[@]}"; do
		thresholds+=(--coverage-min "$minimum")
	done
	rm -rf "$results"/{,probe/,built-in/}coverage
	[ -z "${VOTESIM_CI_PROBE:-}$(coverage_inputs)" ] || has_sum=true
	[ -z "${VOTESIM_CI_PROBE:-}" ] || run_probe
	! has_scenarios || run_scenarios
	[ "$has_sum" = false ] || add_up_coverage
	[ -n "${GITHUB_ACTIONS:-}" ] || merge_code_quality
	[ ${#annotations[@]} = 0 ] || LC_ALL=C awk -f "$(dirname "$0")/annotations.awk" "${annotations[@]}"
	exit $status
}

case ${1:-} in
packages | key | build | environment | run) "$1" ;;
*) fail "usage: steps.sh packages | key | build | environment | run" ;;
esac
