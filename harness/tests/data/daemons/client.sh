#!/bin/sh
# A daemon that serves while its node has quorum. It polls, logs to syslog, and stops on SIGTERM.
trap 'logger -t client "shutting down"; exit 0' TERM
while :; do
	case $(corosync-quorumtool -s 2>&1) in
	*"Quorate:          Yes"*) now=serving ;;
	*) now=suspended ;;
	esac
	[ "$now" = "$before" ] || logger -t client "$now"
	before=$now
	sleep 10 &
	wait $!
done
