# Sentinel: two of the three must agree that the master is down.
mkdir -p /var/lib/example && cd /var/lib/example || exit
[ -s sentinel.conf ] || cat >sentinel.conf <<END
protected-mode no
sentinel monitor example 10.0.0.1 6379 2
sentinel down-after-milliseconds example 5000
sentinel failover-timeout example 20000
END
exec redis-sentinel ./sentinel.conf
