#!/bin/sh
# Finds a compiler that can build votesim: gcc 16 or clang 22, or a later one.
# usage: harness/make/compiler.sh [COMMAND]     COMMAND: try only this one
#
# Prints its family, its major version and its command, as in "clang 22 clang-22". Fails silently if there is none.
# A relative path in a command starts at the top of the source tree.
cd "${0%/*}/../.." || exit
[ -n "${1:-}" ] || set -- gcc gcc-16 clang-22 clang build/gcc-16/gcc # get_gcc.sh fetches the last
for command; do
	# clang defines __GNUC__ too. A name that the compiler does not define stays as it is.
	set -- $(echo __clang_major__ __GNUC__ | $command -E -P -x c - 2>/dev/null)
	case "$*" in
	"__clang_major__ "1[6-9] | "__clang_major__ "[2-9][0-9]) echo "gcc $2 $command" && exit ;;
	2[2-9]" "* | [3-9][0-9]" "*) echo "clang $1 $command" && exit ;;
	esac
done
exit 1
