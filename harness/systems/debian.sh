#!/bin/sh
# Runs a shell command on a fresh Debian of any release, in a copy of the working tree. Root, and Debian's packages.
# usage: harness/systems/debian.sh RELEASE COMMAND        harness/systems/debian.sh trixie 'make run'
# Exit status: the command's, or 77 where no such system can be made.
#
# The bare system, the packages that were fetched and what was compiled stay in ~/.cache/votesim, which may be removed. All
# else is gone afterwards. The system is as in Debian's image for containers, but for ccache: without packages that others only
# recommend.
set -eu

release=$1
command=$2
top=$(cd "$(dirname "$0")/../.." && pwd)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/votesim
bare=$cache/$release
[ "$(id -u)" = 0 ] || { echo "debian: only root can make a system in a folder" >&2; exit 77; }
command -v git >/dev/null || { echo "debian: git is not here: apt-get install git" >&2; exit 77; }
command -v debootstrap >/dev/null || { echo "debian: debootstrap is not here: apt-get install debootstrap" >&2; exit 77; }

mkdir -p "$cache/packages-$release/partial" "$cache/compiled"
if [ ! -e "$bare/made" ]; then
	echo "debian: making $release in $bare"
	rm -rf "$bare"
	debootstrap --variant=minbase --include=ccache "$release" "$bare" >"$cache/log" 2>&1 || { tail -n 5 "$cache/log" >&2; exit 77; }
	rm -f "$bare"/var/cache/apt/archives/*.deb
	touch "$bare/made"
fi

for own in "$cache"/run.*; do # of those that were killed
	kill -0 "${own##*.}" 2>/dev/null || rm -rf "$own"
done
own=$cache/run.$$
system=
end() {
	[ -z "$system" ] || { kill -KILL "$system" && wait "$system"; } 2>/dev/null || true
	rm -rf "$own"
}
trap end EXIT
trap 'exit 2' HUP INT TERM
mkdir "$own" "$own/changes" "$own/work" "$own/root"
mkdir -p "$own/changes/src"
(cd "$top" && git ls-files -z -co --exclude-standard | tar --null -T - --ignore-failed-read -c) 2>/dev/null | tar -x --no-same-owner -C "$own/changes/src"
# Jobs clone it, and their systems know no other owner of it than root.
git -C "$own/changes/src" init -q
git -C "$own/changes/src" add -A
git -C "$own/changes/src" -c user.name=votesim -c user.email=votesim@localhost commit -q -m "the working tree"

# All in it ends with this script, however that ends.
# shellcheck disable=SC2016
RELEASE_CACHE=$cache/packages-$release COMPILED=$cache/compiled BARE=$bare OWN=$own COMMAND=$command \
	setpriv --pdeathsig KILL unshare --mount --pid --fork --uts --ipc --kill-child sh -euc '
	trap "echo \"debian: this machine allows no such system\" >&2; exit 77" EXIT
	mount --make-rprivate /
	mount -t overlay votesim -o "lowerdir=$BARE,upperdir=$OWN/changes,workdir=$OWN/work" "$OWN/root"
	cd "$OWN/root"
	mount -t proc proc proc
	mount --rbind /sys sys
	mount --rbind /dev dev
	mount -t tmpfs shm dev/shm
	mount --bind "$RELEASE_CACHE" var/cache/apt/archives
	mount --bind "$COMPILED" mnt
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
