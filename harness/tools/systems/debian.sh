#!/bin/sh
# Runs a shell command on a fresh Debian of any release, in a copy of the working tree. Needs root and Debian's packages.
# usage: harness/tools/systems/debian.sh RELEASE COMMAND        harness/tools/systems/debian.sh trixie 'make run'
# The host's directory $EXCHANGE_DIR, if that is set, is /exchange there.
# Exit status: the command's, or 77 if the system cannot be created.
#
# The base system, downloaded packages and the compiler cache stay in ~/.cache/votesim, which is safe to delete. Everything
# else is removed afterwards. The system is like Debian's container image (security updates, no recommended packages), plus ccache.
set -eu

release=$1
command=$2
top=$(cd "$(dirname "$0")/../../.." && pwd)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/votesim
base=$cache/$release
[ "$(id -u)" = 0 ] || { echo "debian: creating a system needs root" >&2; exit 77; }
command -v git >/dev/null || { echo "debian: git is not installed: apt-get install git" >&2; exit 77; }
command -v debootstrap >/dev/null || { echo "debian: debootstrap is not installed: apt-get install debootstrap" >&2; exit 77; }

mkdir -p "$cache/packages-$release/partial" "$cache/compiled"
if [ ! -e "$base/made" ]; then
	echo "debian: creating $release in $base"
	rm -rf "$base"
	debootstrap --variant=minbase --include=ccache "$release" "$base" >"$cache/log" 2>&1 || { tail -n 5 "$cache/log" >&2; exit 77; }
	rm -f "$base"/var/cache/apt/archives/*.deb
	touch "$base/made"
fi
case $release in bookworm | trixie) # Debian 12 has clang-22 only there
	sed -n "s|/debian $release main|/debian-security $release-security main|p" "$base/etc/apt/sources.list" >"$base/etc/apt/sources.list.d/security.list" ;;
esac

for run_dir in "$cache"/run.*; do # left behind by killed runs
	kill -0 "${run_dir##*.}" 2>/dev/null || rm -rf "$run_dir"
done
run_dir=$cache/run.$$
system=
clean_up() {
	[ -z "$system" ] || { kill -KILL "$system" && wait "$system"; } 2>/dev/null || true
	rm -rf "$run_dir"
}
trap clean_up EXIT
trap 'exit 2' HUP INT TERM
mkdir "$run_dir" "$run_dir/changes" "$run_dir/work" "$run_dir/root"
mkdir -p "$run_dir/changes/src"
(cd "$top" && git ls-files -z -co --exclude-standard | tar --null -T - --ignore-failed-read -c) 2>/dev/null | tar -x --no-same-owner -C "$run_dir/changes/src"
# The sample jobs clone this repository, as root.
git -C "$run_dir/changes/src" init -q
git -C "$run_dir/changes/src" add -A
git -C "$run_dir/changes/src" -c user.name=votesim -c user.email=votesim@localhost commit -q -m "the working tree"

# Every process in the system exits with this script, even if the script is killed.
# shellcheck disable=SC2016
RELEASE_CACHE=$cache/packages-$release COMPILED=$cache/compiled BASE=$base RUN_DIR=$run_dir COMMAND=$command \
	setpriv --pdeathsig KILL unshare --mount --pid --fork --uts --ipc --kill-child sh -euc '
	trap "echo \"debian: this host does not allow the required mounts\" >&2; exit 77" EXIT
	mount --make-rprivate /
	mount -t overlay votesim -o "lowerdir=$BASE,upperdir=$RUN_DIR/changes,workdir=$RUN_DIR/work" "$RUN_DIR/root"
	cd "$RUN_DIR/root"
	mount -t proc proc proc
	mount --rbind /sys sys
	mount --rbind /dev dev
	mount -t tmpfs shm dev/shm
	mount --bind "$RELEASE_CACHE" var/cache/apt/archives
	mount --bind "$COMPILED" mnt
	[ -z "${EXCHANGE_DIR:-}" ] || { mkdir exchange && mount --bind "$EXCHANGE_DIR" exchange; }
	rm -f etc/resolv.conf etc/apt/apt.conf.d/docker-clean
	cat /etc/resolv.conf >etc/resolv.conf
	echo "APT::Keep-Downloaded-Packages \"true\";" >etc/apt/apt.conf.d/keep
	echo force-unsafe-io >etc/dpkg/dpkg.cfg.d/fast
	mkdir -p before
	pivot_root . before
	cd /src
	umount -l /before
	trap - EXIT
	exec env -i HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive CCACHE_DIR=/mnt CCACHE_MAXSIZE=2G CCACHE_NOHASHDIR=1 \
		PATH=/usr/lib/ccache:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -c "$COMMAND"
' &
system=$!
status=0
wait "$system" || status=$?
system=
exit $status
