#!/bin/sh
# Fetches gcc 16 from conda-forge, with micromamba, mamba or conda. It runs on glibc 2.17, and needs no root.
# usage: harness/make/get_gcc.sh DIRECTORY
#
# DIRECTORY/gcc then compiles with the system's headers and libraries, so its programs need nothing of conda. DIRECTORY can be moved.
set -eu
directory=$1
[ ! -x "$directory/gcc" ] || exit 0

manager=$(command -v micromamba || command -v mamba || command -v conda) || {
	echo "gcc 16 cannot be fetched from conda-forge without micromamba or conda: install one of them, or gcc 16, or clang 22" >&2
	exit 2
}
case $(uname -m) in x86_64) platform=linux-64 ;; *) platform=linux-$(uname -m) ;; esac
case $directory in /*) ;; *) directory=$PWD/$directory ;; esac
echo "Fetching gcc 16 from conda-forge"
# Only harness/tools/systems/rhel-8.sh uses the sysroot that gcc depends on.
"$manager" create -q -y -p "$directory" --override-channels -c conda-forge "gcc_impl_$platform=16.2" "sysroot_$platform=2.28" >/dev/null
# This file would add DIRECTORY/lib to the RPATH of every program.
rm -f "$directory"/lib/gcc/*/*/specs
ln -sf "bin/$(uname -m)-conda-linux-gnu-gcov" "$directory/gcov"
printf '#!/bin/sh\nexec "${0%%/*}/bin/%s-conda-linux-gnu-gcc" --sysroot=/ "$@"\n' "$(uname -m)" >"$directory/gcc.partial"
chmod +x "$directory/gcc.partial"
mv "$directory/gcc.partial" "$directory/gcc"
