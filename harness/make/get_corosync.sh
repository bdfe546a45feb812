#!/bin/sh
# Makes sure that `votesim run --real-core` has a corosync. If none is installed, it unpacks the distribution's package: that needs no root, and
# installs no service. Where this is impossible, it prints one line and fails.
# usage: harness/make/get_corosync.sh VOTESIM DIRECTORY
set -u
votesim=$1 directory=$2

check() {
	problem=$("$votesim" bench changes --real-core --changes 1 2>&1 >/dev/null)
}

fail() {
	echo "corosync's own votequorum was not run: $1"
	exit 1
}

download() {
	apt-get -qq "$@" download corosync && dpkg-deb -x corosync_*.deb .
}

# The system's package lists may be missing or old, and only root can update them.
download_with_own_lists() {
	mkdir -p lists/partial cache
	set -- -o "Dir::State::lists=$PWD/lists" -o "Dir::Cache=$PWD/cache" -o Acquire::Languages=none -o Acquire::Retries=0 -o Acquire::http::Timeout=10
	apt-get -qq "$@" update
	download "$@"
}

check && exit 0
case $problem in
*"is not installed"*) ;;
*) fail "${problem#votesim: --real-core: }" ;;
esac
command -v apt-get >/dev/null || fail "corosync is not installed, and there is no apt-get to download it"
mkdir -p "$directory" || exit 1
(cd "$directory" && { download || download_with_own_lists; }) >/dev/null 2>&1
rm -rf "$directory/lists" "$directory/cache" "$directory"/corosync_*.deb
[ -x "$directory/usr/sbin/corosync" ] || fail "corosync is not installed, and apt-get could not download it"
check || fail "${problem#votesim: --real-core: }"
