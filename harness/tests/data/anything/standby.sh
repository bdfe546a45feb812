#!/bin/sh
# A streaming replica of the database on node 1.
set -e
PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
data=/var/lib/postgresql/data
pg_basebackup -h 10.0.0.1 -D "$data" -R -X stream
exec postgres -D "$data"
