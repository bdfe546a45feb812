#!/bin/sh
# Polls quorum once a second and prints each change.
while sleep 1; do
	if corosync-quorumtool -s 2>/dev/null | grep -q 'Quorate: *Yes'; then now=works; else now=waits; fi
	[ "$now" = "$before" ] || echo "$now"
	before=$now
done
