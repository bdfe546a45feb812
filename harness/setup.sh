#!/bin/sh
# Installs the Debian packages that a task needs and this machine lacks.
# usage: harness/setup.sh TASK…     (build, run, test, test-gate, test-all, clang, lint, coverage, bench,
# deb, wheel, corosync, systems, arm64, live, stacks, report, screenshots, manual)
#
# The tasks build and run also get a compiler, if CC names none and the machine has neither gcc 16 nor clang 22: the package clang-22,
# or else gcc 16 from conda-forge. Neither changes what `gcc`, `cc` and `gcov` are.
#
# Costs one dpkg-query if nothing is missing, and does nothing on other distributions. sudo asks for the password
# where there is a terminal. Without root and sudo, or when apt-get fails, one line says what to install. Test-only packages
# that are unavailable are skipped; the tests that need them then fail in CI and in `make test-all`.
set -eu

has_compiler() {
	[ -n "${CC:-}" ] || "${0%/*}/make/compiler.sh" >/dev/null
}

packages_of() {
	case $1 in
	build) echo make libc6-dev libyaml-dev libxxhash-dev
		command -v gcc >/dev/null || echo gcc
		has_compiler || echo clang-22 ;;
	run) echo libxml2-dev libedit2 libdw1 libqb-dev && packages_of build ;;
	wheel) echo python3-pip python3-setuptools python3-wheel ;;
	test) echo libcmocka-dev python3-pytest python3-pytest-xdist python3-yaml python3-jsonschema python3-lxml python3-markdown-it patch git ;;
	test-gate) echo python3-hypothesis python3-cloudpickle dlm-controld libquorum-dev libcmap-dev libcfg-dev libcpg-dev pacemaker-dev libglib2.0-dev gcovr pkg-config mandoc strace gdb patchelf libfaketime locales util-linux libcap2-bin iputils-arping net-tools resource-agents g++ ruby golang-go musl-tools postgresql clang libclang-rt-dev llvm
		command -v javac >/dev/null || echo default-jdk-headless
		command -v node >/dev/null || echo nodejs
		packages_of clang && packages_of live && packages_of lint && packages_of manual ;;
	test-all) echo python3-venv lcov valgrind libc6-dbg zsh spin crmsh sbd fence-agents python3-distributed ruby-activesupport \
		qemu-user gcc-s390x-linux-gnu libc6-dev-s390x-cross gcc-i686-linux-gnu libc6-dev-i386-cross gcc-aarch64-linux-gnu libc6-dev-arm64-cross
		packages_of stacks && packages_of wheel
		packages_of coverage && packages_of report && packages_of deb && packages_of systems ;;
	stacks) echo redis-server redis-sentinel etcd-server nats-server mariadb-server galera-4 rsync iproute2 iputils-arping \
		postgresql pacemaker pacemaker-cli-utils resource-agents resource-agents-paf patroni python3-etcd ;;
	clang) echo clang-22 libclang-rt-22-dev llvm-22 ;;
	coverage) echo gcovr lcov ;;
	lint) echo flake8 mypy clang-tidy-22 clang-format-22 libvotequorum-dev libquorum-dev libcmap-dev pacemaker-dev ;;
	bench) echo corosync corosync-vqsim libvotequorum-dev libquorum-dev libcpg-dev python3-yaml pacemaker linux-perf time \
		corosync-notifyd corosync-qdevice corosync-qnetd sbd ;;
	deb) echo build-essential clang-22 debhelper lintian ;;
	report) echo chromium fonts-dejavu-core ;;
	manual) echo mkdocs mkdocs-material python3-pymdownx python3-pygments ;;
	screenshots) echo pngquant ;;
	corosync) echo corosync ;;
	systems) echo debootstrap git python3-yaml ;;
	arm64) echo qemu-system-arm clang-22 gcc-aarch64-linux-gnu libc6-dev-arm64-cross cpio corosync libvotequorum-dev libquorum-dev libcmap-dev ;;
	live) echo corosync corosync-qdevice corosync-qnetd corosync-notifyd corosync-vqsim pacemaker pacemaker-cli-utils libfaketime libvotequorum-dev iproute2 ;;
	*) echo "setup: no task named $1" >&2; exit 2 ;;
	esac
}

if ! command -v dpkg-query >/dev/null; then
	echo "setup: apt-get not found, so nothing was installed; see reports/manual/install.md for the required packages" >&2
	exit 0
fi

# Debian's gcovr is too old: it must read what gcov 16 writes, and have an option for large counts.
update_gcovr() {
	case " $(echo $wanted) " in *" gcovr "*) ;; *) return 0 ;; esac
	gcovr --version 2>/dev/null | grep -Eq '^gcovr ([1-7]\.|8\.[0-2]$)' || return 0
	echo "setup: installing gcovr from conda-forge"
	micromamba create -q -y -p /usr/local/lib/gcovr -c conda-forge gcovr >/dev/null &&
		ln -sf /usr/local/lib/gcovr/bin/gcovr /usr/local/bin/gcovr ||
		echo "setup: make coverage needs gcovr 8.3 or later; install it by hand: pipx install gcovr" >&2
}

finish() {
	case " $(echo $wanted) " in *" clang-22 "*) has_compiler || "${0%/*}/make/get_gcc.sh" "${0%/*}/../build/gcc-16" ;; esac
	update_gcovr
	exit 0
}

wanted=
for task; do
	wanted="$wanted $(packages_of "$task")"
done

# Debian 13 has renamed some libraries to NAMEt64; apt-get still takes the old name.
missing=$(dpkg-query -W -f '${Package} ${db:Status-Status}\n' $wanted '*t64' 2>/dev/null |
	awk -v wanted="$wanted" '$2 == "installed" { sub(/t64$/, "", $1); have[$1] = 1 }
		END { n = split(wanted, w, " "); for (i = 1; i <= n; i++) if (!have[w[i]]++) print w[i] }')
[ -n "$missing" ] || finish
missing=$(echo $missing)

fail() {
	echo "setup: $1; install by hand: apt-get install $missing" >&2
	exit 2
}

root=
if [ "$(id -u)" != 0 ]; then
	command -v sudo >/dev/null || fail "not root, and there is no sudo"
	root="sudo -n"
	if ! sudo -n true 2>/dev/null; then
		(: </dev/tty) 2>/dev/null || fail "sudo needs a password, but there is no terminal"
		echo "setup: sudo asks for your password, to install $missing"
		sudo -v || fail "sudo denied access"
		root=sudo
	fi
fi

install() {
	$root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
		-o DPkg::Lock::Timeout=300 "$@" >"$log" 2>&1
}

log=$(mktemp)
trap 'rm -f "$log"' EXIT
echo "setup: installing $missing"
install $missing && finish
# The lists may be old, or were never fetched.
if ! $root apt-get update -q >"$log" 2>&1; then
	tail -n 3 "$log" >&2
	fail "apt-get update failed"
fi
install $missing && finish
# Install one by one, skipping unavailable test-only packages.
needed=" $(packages_of run) $(packages_of test) "
for package in $missing; do
	install "$package" && continue
	[ "$package" != clang-22 ] || has_compiler || continue # finish() fetches gcc 16
	case $needed in *" $package "*)
		grep -E '^(E|W):' "$log" >&2 || tail -n 3 "$log" >&2
		fail "apt-get install $package failed" ;;
	esac
	echo "setup: package not available: $package" >&2
done
finish
