# `write` inserts rows through this node's server, and logs those that are acknowledged. `check` looks for the logged rows.
acknowledged=/var/lib/acknowledged # flushed after each row, so that it survives a crash

case $1 in
write)
	# mariadb exits at the first error, so it prints a key only after its commit.
	while sleep 1; do
		yes 'SET @id = UUID(); INSERT INTO writes VALUES (@id); SELECT @id; DO SLEEP(0.2);' |
			mariadb --skip-column-names --unbuffered example
	done | while read -r key; do
		echo "$key" >>$acknowledged && sync $acknowledged && echo "acknowledged $key"
	done
	;;
check)
	sort $acknowledged >/tmp/acknowledged
	[ -s /tmp/acknowledged ] || { echo 'no write was acknowledged'; exit 2; }
	mariadb --skip-column-names -e 'SET wsrep_sync_wait = 1; SELECT id FROM writes' example >/tmp/stored || exit 2
	lost=$(grep -cvxFf /tmp/stored /tmp/acknowledged)
	[ "$lost" = 0 ] && result=none || result="$lost of them"
	echo "$(wc -l </tmp/acknowledged) writes acknowledged, $result lost"
	[ "$lost" = 0 ]
	;;
esac
