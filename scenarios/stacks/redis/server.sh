# Redis. Node 1 is the first master; after that, Redis and Sentinel rewrite the configuration themselves.
mkdir -p /var/lib/example && cd /var/lib/example || exit
if [ ! -s redis.conf ]; then
	printf '%s\n' 'protected-mode no' 'appendonly yes' >redis.conf
	[ "$(hostname)" = node1 ] || echo 'replicaof 10.0.0.1 6379' >>redis.conf
fi
exec redis-server ./redis.conf
