# Patroni in synchronous mode, with its default timeouts. The three etcd members hold the leader lock.
address=$(hostname -i)
cat >/tmp/patroni.yml <<END
scope: example
name: $(hostname)
etcd3:
  hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
restapi:
  listen: 0.0.0.0:8008
  connect_address: $address:8008
bootstrap:
  dcs:
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      parameters: {shared_buffers: 16MB, wal_keep_size: 32MB}
  initdb: [data-checksums, wal-segsize: "1"]
  pg_hba: ["host all,replication all 10.0.0.0/24 trust", "host all,replication all 127.0.0.1/32 trust"]
postgresql:
  bin_dir: $(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)
  data_dir: /var/lib/postgresql/example
  listen: 0.0.0.0:5432
  connect_address: $address:5432
  pgpass: /tmp/pgpass
  parameters: {unix_socket_directories: /tmp}
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator, password: unused}
END
exec patroni /tmp/patroni.yml
