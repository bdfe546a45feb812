# Runs at each boot, before Pacemaker. The first time, node 1 creates the database and the others copy it.
# PAF then finds one instance that was shut down as a primary, and promotes that one.
set -e
export PGDATA=/var/lib/postgresql/example PGHOST=node1 PATH=/var/lib/postgresql/bin:$PATH
[ ! -d $PGDATA ] || exit 0
ln -s "$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)" /var/lib/postgresql/bin # the CIB's bindir

if [ "$(hostname)" = node1 ]; then
	initdb --auth=trust --wal-segsize=1 >/dev/null # a node's disk is in memory, so the database is small
	echo 'host all,replication all 10.0.0.0/24 trust' >>$PGDATA/pg_hba.conf
	cat >>$PGDATA/postgresql.conf <<-END
		listen_addresses = '*'
		unix_socket_directories = '/tmp'
		shared_buffers = 16MB
		wal_keep_size = 32MB
		synchronous_standby_names = '$([ "$1" = asynchronous ] || echo 'ANY 1 (*)')'
	END
	pg_ctl start --log=$PGDATA/setup.log --options='-c synchronous_commit=local'
	psql -c 'CREATE TABLE writes (id uuid DEFAULT gen_random_uuid()); CREATE TABLE copies (node text)'
	until [ "$(psql -Atc 'SELECT count(*) FROM copies')" = 2 ]; do sleep 1; done
	pg_ctl stop
else
	until psql -c 'TABLE copies' >/dev/null 2>&1; do sleep 1; done
	pg_basebackup --pgdata=$PGDATA --checkpoint=fast
	touch $PGDATA/standby.signal
	psql -c "INSERT INTO copies VALUES ('$(hostname)')"
fi

# Standbys follow the floating address. PAF requires that an instance cannot replicate from itself.
echo "primary_conninfo = 'host=10.0.0.100 application_name=$(hostname) connect_timeout=2 tcp_user_timeout=5000'" >>$PGDATA/postgresql.conf
sed -i "1i host replication all 10.0.0.100/32 reject\nhost replication all $(hostname -i)/32 reject" $PGDATA/pg_hba.conf
