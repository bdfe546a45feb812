# One of three nats-servers with JetStream, which keeps its streams in files.
exec nats-server --name "$(hostname)" --jetstream --store_dir /var/lib/example \
	--cluster_name example --cluster "nats://$(hostname -i):6222" \
	--routes nats://10.0.0.1:6222,nats://10.0.0.2:6222,nats://10.0.0.3:6222
