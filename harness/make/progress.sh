#!/bin/sh
# Runs make with one line of progress in place of a line for each file. Errors and the exit status are make's.
# usage: harness/make/progress.sh make ARGUMENT…
#
# A terminal gets a counter; a log gets a dot for every 5 %. Nothing is printed when everything is up to date.
# Other lines on standard output follow the line of progress.
set -u

case ${MAKEFLAGS:-} in [!\ -]*) case ${MAKEFLAGS%% *} in *[nqt]*) exec "$@" ;; esac ;; esac

# The Makefile announces each step as two spaces, a word in capitals and a tab.
tab=$(printf '\t')
total=$("$@" -n 2>/dev/null | grep -c "^echo '  [A-Z]*$tab")
begin=$(date +%s)
newline='
'

{ "$@"; echo "exit$tab$?"; } | {
	steps=0 dots=0 status=2 messages=
	while IFS= read -r line; do
		case $line in
		"  "[A-Z]*"$tab"*)
			steps=$((steps + 1))
			[ "$steps" -le "$total" ] || total=$steps
			if [ -t 1 ]; then
				printf 'Building: %d of %d files\r' "$steps" "$total"
			else
				[ "$steps" != 1 ] || printf 'Building %d files ' "$total"
				while [ $((dots * total)) -lt $((steps * 20)) ]; do
					printf .
					dots=$((dots + 1))
				done
			fi ;;
		"exit$tab"*) status=${line#exit"$tab"} ;;
		make*": Nothing to be done"* | make*" is up to date.") ;;
		*) messages=$messages$line$newline ;;
		esac
	done
	if [ "$steps" != 0 ]; then
		[ ! -t 1 ] || printf '\033[KBuilding %d files:' "$total"
		[ "$status" = 0 ] && echo " done in $(($(date +%s) - begin)) s" || echo " failed"
	fi
	printf %s "$messages"
	exit "$status"
}
