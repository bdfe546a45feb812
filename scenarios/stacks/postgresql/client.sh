# `write` inserts rows at host $2 or else the floating address, and logs those that are acknowledged. `check` looks for the logged rows.
acknowledged=/var/lib/acknowledged # flushed after each row, so that it survives fencing
database="host=${2:-10.0.0.100} user=postgres connect_timeout=2 tcp_user_timeout=5000 keepalives_idle=2 keepalives_interval=1"

case $1 in
write)
	# \watch repeats the statement until it fails, and prints each key after its commit.
	while sleep 2; do
		printf '%s\n' 'INSERT INTO writes DEFAULT VALUES RETURNING id \watch 0.2' | psql -qAt "$database"
	done | while read -r key; do
		echo "$key" >>$acknowledged && sync $acknowledged && echo "acknowledged $key"
	done
	;;
check)
	grep . $acknowledged >/tmp/acknowledged || { echo 'no commit was acknowledged'; exit 2; }
	psql -At "$database" -c 'SELECT id FROM writes' >/tmp/stored || exit 2
	lost=$(grep -cvxFf /tmp/stored /tmp/acknowledged)
	[ "$lost" = 0 ] && result=none || result="$lost of them"
	echo "$(wc -l </tmp/acknowledged) commits acknowledged, $result lost"
	[ "$lost" = 0 ]
	;;
esac
