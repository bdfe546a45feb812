#!/bin/sh
# A PostgreSQL primary that allows replication.
set -e
PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
data=/var/lib/postgresql/data
initdb -D "$data" -A trust --no-sync >/dev/null
printf "listen_addresses = '*'\nunix_socket_directories = '/tmp'\n" >> "$data/postgresql.conf"
echo "host all,replication all 10.0.0.0/8 trust" >> "$data/pg_hba.conf"
exec postgres -D "$data"
