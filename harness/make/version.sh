#!/bin/sh
# usage: version.sh VERSION, at the top of the source tree.
# Prints VERSION at the release, and VERSION+COUNT.gCOMMIT at COUNT commits after it. A shallow clone and an archive do
# not show whether they are the release, so they print VERSION+gCOMMIT.
archived='$Format:%H$' # git archive replaces this
short() {
	printf 'g%.10s' "$1"
}

# Without .git, git would answer for a repository that merely contains this tree.
if [ -e .git ] && head=$(git rev-parse HEAD 2>/dev/null); then
	release=$(git log -1 --format=%H -G'^VERSION' HEAD -- harness/make/release.mk)
	if ! git rev-parse -q --verify "$release^" >/dev/null; then
		echo "$1+$(short "$head")"
	elif [ "$release" = "$head" ]; then
		echo "$1"
	else
		echo "$1+$(git rev-list --count "$release..HEAD").$(short "$head")"
	fi
elif [ "${archived#$}" = "$archived" ]; then
	echo "$1+$(short "$archived")"
else
	echo "$1"
fi
