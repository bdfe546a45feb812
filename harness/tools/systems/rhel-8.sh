#!/bin/bash
# The part `rhel-8`: the main CI job and a unit test, with a votesim that gcc 16 has built against the headers of glibc 2.28 and
# Linux 4.18. These come from conda-forge. Exit status 77: they cannot be fetched.
set -euo pipefail
unset MAKEFLAGS MFLAGS MAKEOVERRIDES # `make systems` passes on --no-builtin-rules, and the example needs those rules

top=$(cd "$(dirname "$0")/../../.." && pwd)
toolchain=$top/build/gcc-16
compiler=$toolchain/bin/x86_64-conda-linux-gnu-gcc
"$top/harness/make/get_gcc.sh" "$toolchain" || exit 77

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir system
ln -s /usr/include/{yaml,xxhash}.h "$(gcc -print-file-name=libyaml.so)" system # RHEL has no libyaml.a
printf '#!/bin/sh\nexec %q -isystem %q -L%q "$@"\n' "$compiler" "$work/system" "$work/system" >system/gcc
chmod +x system/gcc

export VOTESIM_PREFIX=$work/prefix
PATH=$work/system:$PATH bash "$top/reports/ci/action/steps.sh" build 2>&1 | tee log
[ "$(grep -c 'left out' log) $(grep -c 'warning:' log)" = "1 0" ]

export PATH=$VOTESIM_PREFIX/bin:$PATH PKG_CONFIG_PATH=$VOTESIM_PREFIX/lib/pkgconfig
VOTESIM_CI_SCENARIOS=$top/scenarios VOTESIM_CI_OPTIONS="--skip-tag programs" bash "$top/reports/ci/action/steps.sh" run
cp -r "$top/harness/examples/cmocka" .
make -C cmocka check
