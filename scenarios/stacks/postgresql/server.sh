# A single server. Its first boot creates the database, with all flushes. $1 is the setting of fsync after that.
set -e
export PGDATA=/var/lib/postgresql/example PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1):$PATH

if [ ! -d $PGDATA ]; then
	initdb --auth=trust --wal-segsize=1 >/dev/null
	echo 'host all all 10.0.0.0/24 trust' >>$PGDATA/pg_hba.conf
	echo 'CREATE TABLE writes (id uuid DEFAULT gen_random_uuid())' | postgres --single postgres >/dev/null
	sync
fi
exec postgres -c fsync="$1" -c listen_addresses='*' -c unix_socket_directories=/tmp -c shared_buffers=16MB
