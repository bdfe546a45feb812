# MariaDB with Galera. At its first boot node 1 creates the cluster; the others get their data from it.
set -e
cp galera.cnf /etc/mysql/mariadb.conf.d/99-example.cnf
install -d -o mysql -g mysql /var/lib/example /run/mysqld
set -- --user=mysql --wsrep-node-address="$(hostname -i)"
if [ "$(hostname)" = node1 ] && [ ! -d /var/lib/example/mysql ]; then
	mariadb-install-db --user=mysql --skip-test-db >/dev/null
	exec mariadbd "$@" --wsrep-new-cluster
fi
exec mariadbd "$@"
