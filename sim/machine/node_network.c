#include "sim/machine/node_network.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/link_faults.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/turns.h"

#define SECOND_NS 1000000000ull
#define PPM 1000000u
#define CONNECT_FILLER_BYTES 65536u   /* keep a connecting socket unwritable: see syscalls/sockets.c */
#define SEGMENT_MAX 65536u            /* bytes read from a stream at once */
#define WINDOW 262144u                /* bytes in flight per direction */
#define RETRANSMIT_NS (SECOND_NS / 5) /* doubles with each attempt */
#define RETRANSMIT_MAX_NS (120 * SECOND_NS)
#define TCP_TIMEOUT_NS (924 * SECOND_NS)
#define SYN_RETRANSMIT_NS SECOND_NS
#define SYN_TIMEOUT_NS (127 * SECOND_NS)
#define ARP_TIMEOUT_NS (3 * SECOND_NS) /* three unanswered requests, then EHOSTUNREACH */
#define QUEUE_LENGTH "1000"            /* max_dgram_qlen on the nodes */
#define DEFAULT_QUEUE_LENGTH 10u       /* where it cannot be set */

enum packet_type {
	UDP_DATAGRAM,
	STREAM_DATA,
	STREAM_FIN, /* with an error: a reset */
	STREAM_SYN,
	STREAM_SYN_ACK,
	STREAM_REFUSED, /* with the errno for connect() */
};

struct network_packet {
	struct network_packet *next, *previous;
	enum packet_type kind;
	uint32_t from, to;
	uint64_t due_ns, sent_ns, retransmit_ns;
	struct socket_endpoint source, target;
	struct network_stream *stream; /* NULL for a datagram */
	uint32_t end;                  /* the end of the stream that it goes to */
	int error;
	size_t size, delivered;
	char bytes[];
};

struct network_stream {
	struct network_stream *next;
	struct stream_end {
		int fd; /* votesim's side of the program's socket; -1: not open */
		uint32_t node;
		bool is_eof; /* the program there sends no more */
		bool lost_power;
		uint64_t last_ns; /* arrival time of the last packet sent to it */
		size_t in_flight; /* bytes sent to it and not yet delivered */
	} ends[2];                /* the client, then the server */
	struct socket_endpoint source, target;
	bool is_open;
};

struct proxy_socket { /* stands in for a remote endpoint */
	struct proxy_socket *next;
	uint32_t node; /* where the socket is */
	uint32_t to;   /* where the endpoint is */
	struct socket_endpoint endpoint;
	int fd;
};

struct network_sender {
	uint32_t packets_until_kill; /* 0: no limit */
	bool is_killed;
	uint64_t second; /* of virtual time */
	uint32_t packets_in_second;
	struct datagrams_sent sent;
};

struct node_network {
	struct network_plan plan;
	struct shared *shared;
	struct proxy_socket **proxies; /* by node */
	struct network_stream *streams;
	struct network_packet *packets, *last; /* in flight; sorted by due_ns, then in the order sent */
	struct network_sender *senders;        /* by node */
	uint64_t *last_ns; /* by source and destination: arrival of the last datagram that no fault delayed */
	struct link_faults *link_faults;
	struct daemon_watch watch; /* zero without real daemons */
};

/* ---- sockets on a node ---- */

static uint32_t socket_name(const struct node_network *network, uint32_t node, const struct socket_endpoint *endpoint,
			    struct sockaddr_un *name)
{
	char prefix[sizeof network->shared->prefix + 16] = "";

	if (network->shared->prefix[0])
		snprintf(prefix, sizeof prefix, "%s%u-", network->shared->prefix, node);
	return endpoint_to_name(endpoint, prefix, name);
}

static int bind_on_node(const struct node_network *network, uint32_t node, const struct socket_endpoint *endpoint)
{
	struct sockaddr_un name = {0};
	uint32_t size = socket_name(network, node, endpoint, &name);
	int fd;

	machine_network_enter(&network->plan.machines[node]);
	fd = socket(AF_UNIX, (endpoint->is_stream ? SOCK_STREAM : SOCK_DGRAM) | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd >= 0 && bind(fd, (const struct sockaddr *)&name, size) != 0) {
		close(fd);
		fd = -1;
	}
	machine_network_leave();
	return fd;
}

static bool same_endpoint(const struct socket_endpoint *one, const struct socket_endpoint *other)
{
	return memcmp(one->address, other->address, sizeof one->address) == 0 && one->port == other->port &&
	       one->is_stream == other->is_stream && one->is_delayed == other->is_delayed;
}

static uint32_t node_with_address(const struct node_network *network, const uint8_t address[16])
{
	for (uint32_t i = 0; i < network->shared->address_count; i++)
		if (memcmp(network->shared->addresses[i].bytes, address, 16) == 0)
			return network->shared->addresses[i].node;
	return UINT32_MAX;
}

static struct proxy_socket *get_proxy(struct node_network *network, uint32_t node,
				      const struct socket_endpoint *endpoint)
{
	struct proxy_socket **all = &network->proxies[node], *found = *all;

	while (found && !same_endpoint(&found->endpoint, endpoint))
		found = found->next;
	if (found)
		return found;
	found = allocate(1, sizeof *found);
	*found = (struct proxy_socket){*all, node, node_with_address(network, endpoint->address), *endpoint,
				       bind_on_node(network, node, endpoint)};
	if (found->fd >= 0 && endpoint->is_stream && listen(found->fd, 128) != 0) {
		close(found->fd);
		found->fd = -1;
	}
	*all = found;
	return found;
}

/* A socket bound to the wildcard address sends from the node's first address of the destination's family. */
static void fill_source_address(const struct node_network *network, uint32_t node, const uint8_t to[16],
				uint8_t address[16])
{
	const uint8_t *own = ip_is_any(address) ? shared_node_address(network->shared, node, ip_is_v4(to)) : NULL;

	if (own)
		memcpy(address, own, 16);
}

/* A listener may be bound to the exact address (attempt 0), to 0.0.0.0 (1) or to :: (2). False: no attempt is left. */
static bool listener_candidate(struct socket_endpoint *endpoint, int attempt)
{
	static const uint8_t any4[16] = {[10] = 0xff, [11] = 0xff};

	if (attempt == 1)
		memcpy(endpoint->address, any4, 16);
	if (attempt == 2)
		memset(endpoint->address, 0, 16);
	return attempt < 3;
}

/* ---- packets in flight ---- */

/* Searches from the tail, where most packets belong. */
static void enqueue(struct node_network *network, struct network_packet *packet)
{
	struct network_packet *previous = network->last;

	while (previous && previous->due_ns > packet->due_ns)
		previous = previous->previous;
	packet->previous = previous;
	packet->next = previous ? previous->next : network->packets;
	*(previous ? &previous->next : &network->packets) = packet;
	*(packet->next ? &packet->next->previous : &network->last) = packet;
}

static void dequeue(struct node_network *network, struct network_packet *packet)
{
	*(packet->previous ? &packet->previous->next : &network->packets) = packet->next;
	*(packet->next ? &packet->next->previous : &network->last) = packet->previous;
}

/* Requeues a packet for due_ns. The later packets in the same direction of its stream stay behind it. */
static void postpone(struct node_network *network, struct network_packet *packet, uint64_t due_ns)
{
	struct network_packet *behind = NULL, **last = &behind;

	for (struct network_packet *one = network->packets, *next; one; one = next) {
		next = one->next;
		if (one->stream != packet->stream || one->end != packet->end)
			continue;
		dequeue(network, one);
		one->next = NULL;
		*last = one;
		last = &one->next;
	}
	packet->due_ns = due_ns;
	enqueue(network, packet);
	for (struct network_packet *next; behind; behind = next) {
		next = behind->next;
		if (behind->due_ns < due_ns)
			behind->due_ns = due_ns;
		enqueue(network, behind);
	}
	if (packet->stream->ends[packet->end].last_ns < due_ns)
		packet->stream->ends[packet->end].last_ns = due_ns;
}

static uint64_t draw_delay_ns(const struct node_network *network, const struct network_way *path)
{
	uint64_t ns = path->latency_ns;

	if (path->jitter_ns)
		ns += network->plan.choose(network->plan.ctx, (uint32_t)path->jitter_ns + 1, CHOOSE_JITTER);
	return ns;
}

static bool draw_loss(const struct node_network *network, const struct network_way *path)
{
	return path->loss_ppm && network->plan.choose(network->plan.ctx, PPM, CHOOSE_LOSS) < path->loss_ppm;
}

static struct network_packet *new_packet(const struct node_network *network, enum packet_type kind, uint32_t from,
					 uint32_t to, const void *bytes, size_t size)
{
	struct network_packet *packet = allocate(1, sizeof *packet + size);

	packet->kind = kind;
	packet->from = from;
	packet->to = to;
	packet->sent_ns = engine_now_ns(network->plan.engine);
	packet->retransmit_ns = kind == STREAM_SYN ? SYN_RETRANSMIT_NS : RETRANSMIT_NS;
	packet->size = size;
	if (size)
		memcpy(packet->bytes, bytes, size);
	return packet;
}

void network_watch_daemons(struct node_network *network, const struct daemon_watch *watch)
{
	network->watch = *watch;
}

void network_step_begins(struct node_network *network, const struct step *step)
{
	link_faults_step_begins(network->link_faults, step);
	if (link_is_to_self(step))
		network->shared->delays_own[step->link_from] = step->link_latency_ns > 0;
	if (step->verb == VERB_HEAL)
		memset(network->shared->delays_own, 0, sizeof network->shared->delays_own);
}

void network_kill_after(struct node_network *network, uint32_t node, uint32_t packets)
{
	network->senders[node].packets_until_kill = packets;
	network->senders[node].is_killed = false;
}

struct datagrams_sent network_pop_sent(struct node_network *network, uint32_t node)
{
	struct datagrams_sent sent = network->senders[node].sent;

	network->senders[node].sent = (struct datagrams_sent){0};
	return sent;
}

static void record_datagram(struct datagrams_sent *sent, uint32_t size)
{
	uint32_t i = 0;

	sent->total++;
	while (i < sent->count && sent->last[i].size != size)
		i++;
	if (i == DATAGRAM_KINDS_MAX)
		return;
	sent->last[i].size = size;
	sent->last[i].number = sent->total;
	sent->count += i == sent->count;
}

/* A storm is reported with the node's first datagram of a later second. */
static void count_datagram(struct node_network *network, uint32_t node, size_t size)
{
	struct network_sender *sender = &network->senders[node];
	uint64_t second = engine_now_ns(network->plan.engine) / SECOND_NS;

	record_datagram(&sender->sent, (uint32_t)size);
	if (second != sender->second) {
		if (sender->packets_in_second > network->watch.storm_limit)
			network->watch.report_storm(network->plan.ctx, node, sender->packets_in_second);
		sender->second = second;
		sender->packets_in_second = 0;
	}
	sender->packets_in_second++;
	if (!sender->packets_until_kill || --sender->packets_until_kill)
		return;
	sender->is_killed = true;
	network->watch.kill(network->plan.ctx, node);
}

/*
 * Jitter does not reorder datagrams; only an injected fault does. Otherwise real daemons would take minutes to form a
 * ring.
 */
static uint64_t arrival_ns(struct node_network *network, const struct network_packet *packet,
			   const struct network_way *path, uint64_t late_ns)
{
	uint64_t *last_ns = network->last_ns + (size_t)packet->from * network->plan.scenario->node_count + packet->to;
	uint64_t due_ns = packet->sent_ns + draw_delay_ns(network, path);

	if (due_ns < *last_ns)
		due_ns = *last_ns;
	if (!late_ns)
		*last_ns = due_ns;
	return due_ns + late_ns;
}

static void send_datagram(struct node_network *network, uint32_t from, const struct socket_endpoint *source,
			  const struct socket_endpoint *target, const void *bytes, size_t size)
{
	static const uint64_t late_ns[PACKET_FATE_COUNT] = {
		[PACKET_LATE] = SECOND_NS / 1000, [PACKET_LATER] = SECOND_NS / 10, [PACKET_LATEST] = SECOND_NS};
	uint32_t to = node_with_address(network, target->address);
	struct network_way path = network->plan.path(network->plan.ctx, from, to);
	bool has_daemons = network->watch.kill != NULL && from != to;
	enum packet_fate fate = PACKET_ARRIVES;

	if (network->senders[from].is_killed)
		return;
	if (has_daemons)
		count_datagram(network, from, size);
	link_faults_apply(network->link_faults, from, to, target->address, size, &path);
	if (!path.is_open)
		return;
	if (draw_loss(network, &path))
		fate = PACKET_LOST;
	else if (has_daemons)
		fate = (enum packet_fate)network->plan.choose(network->plan.ctx, PACKET_FATE_COUNT, CHOOSE_PACKET);
	if (has_daemons && fate != PACKET_ARRIVES)
		network->watch.report_fault(network->plan.ctx, from, fate);
	for (uint32_t copies = fate == PACKET_LOST ? 0 : fate == PACKET_TWICE ? 2 : 1; copies; copies--) {
		struct network_packet *packet = new_packet(network, UDP_DATAGRAM, from, to, bytes, size);

		packet->source = *source;
		packet->source.is_delayed = target->is_delayed; /* the program holds the other name */
		packet->target = *target;
		packet->target.is_delayed = false;
		packet->due_ns = arrival_ns(network, packet, &path, late_ns[fate]);
		enqueue(network, packet);
	}
}

/* Sends to one end of a stream, in order. Each loss costs a retransmission timeout. */
static void send_on_stream(struct node_network *network, struct network_stream *stream, uint32_t end,
			   enum packet_type kind, const void *bytes, size_t size, int error)
{
	uint32_t from = stream->ends[!end].node, to = stream->ends[end].node;
	struct network_way path = network->plan.path(network->plan.ctx, from, to);
	struct network_packet *packet = new_packet(network, kind, from, to, bytes, size);

	packet->stream = stream;
	packet->end = end;
	packet->error = error;
	packet->due_ns = packet->sent_ns + draw_delay_ns(network, &path);
	for (uint64_t wait_ns = RETRANSMIT_NS; draw_loss(network, &path) && wait_ns < RETRANSMIT_MAX_NS; wait_ns *= 2)
		packet->due_ns += wait_ns;
	if (packet->due_ns < stream->ends[end].last_ns)
		packet->due_ns = stream->ends[end].last_ns;
	stream->ends[end].last_ns = packet->due_ns;
	stream->ends[end].in_flight += size;
	enqueue(network, packet);
}

/* ---- streams ---- */

static void close_end(struct stream_end *end)
{
	if (end->fd >= 0)
		close(end->fd);
	end->fd = -1;
}

/* The program's socket closes with unread data, which makes its library look up the error here. */
static void refuse_stream(struct node_network *network, struct network_stream *stream, int error)
{
	struct shared_connect_error *refusal =
		&network->shared->connect_errors[stream->source.port % SHARED_CONNECT_ERRORS];

	*refusal = (struct shared_connect_error){stream->ends[0].node, stream->source.port, (uint32_t)error};
	close_end(&stream->ends[0]);
}

static void drop_stream(struct node_network *network, struct network_stream *stream)
{
	struct network_stream **at = &network->streams;

	for (struct network_packet *packet = network->packets, *next; packet; packet = next) {
		next = packet->next;
		if (packet->stream != stream)
			continue;
		dequeue(network, packet);
		free(packet);
	}
	while (*at != stream)
		at = &(*at)->next;
	*at = stream->next;
	close_end(&stream->ends[0]);
	close_end(&stream->ends[1]);
	free(stream);
}

static void accept_connections(struct node_network *network, const struct proxy_socket *proxy)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;
	struct network_stream *stream;
	struct socket_endpoint source;
	int fd;

	while ((fd = accept4(proxy->fd, (struct sockaddr *)&name, &size, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0) {
		if (!endpoint_from_name(&name, size, &source)) {
			close(fd);
			continue;
		}
		fill_source_address(network, proxy->node, proxy->endpoint.address, source.address);
		stream = allocate(1, sizeof *stream);
		*stream = (struct network_stream){
			.next = network->streams,
			.ends = {{.fd = fd, .node = proxy->node},
				 {.fd = -1, .node = node_with_address(network, proxy->endpoint.address)}},
			.source = source,
			.target = proxy->endpoint,
		};
		network->streams = stream;
		send_on_stream(network, stream, 1, STREAM_SYN, NULL, 0, 0);
		size = sizeof name;
	}
}

/* Connects to the listening program, from the client's address. Returns the socket, or -errno. */
static int connect_to_listener(const struct node_network *network, const struct network_stream *stream)
{
	uint32_t node = stream->ends[1].node;
	struct socket_endpoint endpoint = stream->target;
	int fd, error = ECONNREFUSED;
	struct sockaddr_un name = {0};

	if (!network->plan.machines[node].is_on)
		return -ECONNREFUSED;
	fd = bind_on_node(network, node, &stream->source);
	if (fd < 0)
		return -EADDRINUSE;
	for (int attempt = 0; error == ECONNREFUSED && listener_candidate(&endpoint, attempt); attempt++) {
		uint32_t size = socket_name(network, node, &endpoint, &name);

		error = connect(fd, (const struct sockaddr *)&name, size) == 0 ? 0 : errno;
	}
	if (!error)
		return fd;
	close(fd);
	return -error;
}

static void drain_filler(int fd)
{
	char bytes[4096];

	for (uint32_t left = CONNECT_FILLER_BYTES; left;) {
		ssize_t got = read(fd, bytes, left < sizeof bytes ? left : sizeof bytes);

		if (got <= 0)
			return;
		left -= (uint32_t)got;
	}
}

/* Forwards what the program at `end` has written. True: there was something. */
static bool forward_stream(struct node_network *network, struct network_stream *stream, uint32_t end)
{
	struct stream_end *from = &stream->ends[end], *to = &stream->ends[!end];
	static char bytes[SEGMENT_MAX];
	bool has_read = false;

	while (stream->is_open && from->fd >= 0 && !from->is_eof && to->in_flight < WINDOW) {
		ssize_t got = read(from->fd, bytes, sizeof bytes);

		if (got < 0 && (errno == EAGAIN || errno == EINTR))
			break;
		has_read = true;
		if (got > 0) {
			send_on_stream(network, stream, !end, STREAM_DATA, bytes, (size_t)got, 0);
			continue;
		}
		from->is_eof = true;
		send_on_stream(network, stream, !end, STREAM_FIN, NULL, 0, got < 0);
	}
	return has_read;
}

/* ---- collecting and delivering ---- */

static void read_datagrams(struct node_network *network, const struct proxy_socket *proxy)
{
	static char bytes[65536];
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;
	struct socket_endpoint source;
	uint32_t count = 0;
	ssize_t got;

	while ((got = recvfrom(proxy->fd, bytes, sizeof bytes, MSG_DONTWAIT, (struct sockaddr *)&name, &size)) >= 0) {
		if (endpoint_from_name(&name, size, &source)) {
			fill_source_address(network, proxy->node, proxy->endpoint.address, source.address);
			send_datagram(network, proxy->node, &source, &proxy->endpoint, bytes, (size_t)got);
		}
		size = sizeof name;
		count++;
	}
	if (count >= DEFAULT_QUEUE_LENGTH) /* the sender may be blocked on the full queue */
		engine_wake_node(network->plan.engine, proxy->node);
}

static bool was_sent_to(const struct shared *shared, uint32_t node)
{
	return shared->sent_anywhere || node >= SHARED_NODES || shared->sent_to[node / 64] >> node % 64 & 1;
}

/* Opens the proxy sockets that programs have requested, and reads what was sent in the last turn. */
static void collect_packets(void *ctx)
{
	struct node_network *network = ctx;
	struct shared *shared = network->shared;
	uint32_t node = shared->sender - 1;

	for (; shared->proxy_request_count; shared->proxy_request_count--) {
		uint32_t last = shared->proxy_request_count - 1;

		get_proxy(network, shared->proxy_requests[last].node, &shared->proxy_requests[last].endpoint);
	}
	for (const struct proxy_socket *one = shared->sender ? network->proxies[node] : NULL; one; one = one->next) {
		if (one->fd < 0 || !was_sent_to(shared, one->to))
			continue;
		if (one->endpoint.is_stream)
			accept_connections(network, one);
		else
			read_datagrams(network, one);
	}
	for (struct network_stream *stream = network->streams; stream; stream = stream->next)
		for (uint32_t end = 0; end < 2; end++)
			if (forward_stream(network, stream, end))
				engine_wake_node(network->plan.engine, stream->ends[end].node);
	shared->sender = shared->sent_anywhere = 0;
	memset(shared->sent_to, 0, sizeof shared->sent_to);
}

static void deliver_datagram(struct node_network *network, const struct network_packet *packet)
{
	const struct proxy_socket *from;
	struct socket_endpoint endpoint = packet->target;
	struct sockaddr_un name = {0};

	if (!network->plan.machines[packet->to].is_on)
		return;
	from = get_proxy(network, packet->to, &packet->source);
	for (int attempt = 0; from->fd >= 0 && listener_candidate(&endpoint, attempt); attempt++) {
		uint32_t size = socket_name(network, packet->to, &endpoint, &name);

		if (sendto(from->fd, packet->bytes, packet->size, MSG_DONTWAIT, (const struct sockaddr *)&name,
			   size) >= 0 ||
		    errno != ECONNREFUSED)
			return;
	}
}

/* False: the listener's backlog is full. */
static bool deliver_syn(struct node_network *network, struct network_stream *stream)
{
	int fd = connect_to_listener(network, stream);

	if (fd == -EAGAIN)
		return false;
	if (fd < 0) {
		send_on_stream(network, stream, 0, STREAM_REFUSED, NULL, 0, ECONNREFUSED);
		return true;
	}
	stream->ends[1].fd = fd;
	send_on_stream(network, stream, 0, STREAM_SYN_ACK, NULL, 0, 0);
	return true;
}

/* False: the receiver's buffer is full. */
static bool deliver_data(struct network_stream *stream, struct network_packet *packet)
{
	struct stream_end *end = &stream->ends[packet->end];

	while (packet->delivered < packet->size) {
		ssize_t got = send(end->fd, packet->bytes + packet->delivered, packet->size - packet->delivered,
				   MSG_DONTWAIT | MSG_NOSIGNAL);

		if (got < 0 && errno == EAGAIN)
			return false;
		if (got < 0) { /* the receiver has closed: reset the sender */
			close_end(&stream->ends[!packet->end]);
			break;
		}
		packet->delivered += (size_t)got;
	}
	end->in_flight -= packet->size;
	return true;
}

static bool deliver(struct node_network *network, struct network_packet *packet)
{
	struct network_stream *stream = packet->stream;

	switch (packet->kind) {
	case UDP_DATAGRAM:
		deliver_datagram(network, packet);
		return true;
	case STREAM_SYN:
		return deliver_syn(network, stream);
	case STREAM_SYN_ACK:
		drain_filler(stream->ends[0].fd);
		stream->is_open = true;
		network->shared->sender = 1 + packet->from;
		return true;
	case STREAM_REFUSED:
		refuse_stream(network, stream, packet->error);
		return true;
	case STREAM_DATA:
		return deliver_data(stream, packet);
	case STREAM_FIN:
		if (packet->error)
			close_end(&stream->ends[packet->end]);
		else
			shutdown(stream->ends[packet->end].fd, SHUT_WR);
		return true;
	}
	return true;
}

/* The peer is unreachable: retransmits with exponential backoff. True: the connection has timed out. */
static bool retransmit_or_time_out(struct node_network *network, struct network_packet *packet, uint64_t now_ns)
{
	struct network_stream *stream = packet->stream;
	bool is_on = network->plan.has_power(network->plan.ctx, packet->to);
	uint64_t timeout_ns = packet->kind != STREAM_SYN ? TCP_TIMEOUT_NS : is_on ? SYN_TIMEOUT_NS : ARP_TIMEOUT_NS;

	if (now_ns - packet->sent_ns < timeout_ns) {
		uint64_t due_ns = now_ns + packet->retransmit_ns, last_ns = packet->sent_ns + timeout_ns;

		packet->retransmit_ns =
			packet->retransmit_ns * 2 < RETRANSMIT_MAX_NS ? packet->retransmit_ns * 2 : RETRANSMIT_MAX_NS;
		postpone(network, packet, due_ns < last_ns ? due_ns : last_ns);
		return false;
	}
	if (packet->kind == STREAM_SYN)
		refuse_stream(network, stream, is_on ? ETIMEDOUT : EHOSTUNREACH);
	else
		close_end(&stream->ends[!packet->end]);
	return true;
}

static bool is_reachable(const struct node_network *network, const struct network_packet *packet)
{
	if (!packet->stream)
		return true;
	return network->plan.path(network->plan.ctx, packet->from, packet->to).is_open &&
	       network->plan.has_power(network->plan.ctx, packet->to);
}

/* A kernel that has lost power no longer knows the connection, and resets it. */
static bool peer_has_rebooted(const struct network_packet *packet)
{
	return packet->stream && packet->stream->ends[packet->end].lost_power;
}

static bool is_closed(const struct network_stream *stream)
{
	return stream->ends[0].fd < 0 && (stream->ends[1].fd < 0 || !stream->is_open);
}

/* Both directions are shut down, and all data has arrived. */
static bool is_drained(const struct network_stream *stream)
{
	return stream->ends[0].is_eof && stream->ends[1].is_eof && !stream->ends[0].in_flight &&
	       !stream->ends[1].in_flight;
}

bool network_deliver(struct node_network *network)
{
	uint64_t now_ns = engine_now_ns(network->plan.engine);
	struct network_packet *packet = network->packets;
	struct network_stream *stream;
	uint32_t to;
	uint16_t port;

	if (!packet || packet->due_ns > now_ns)
		return false;
	dequeue(network, packet);
	stream = packet->stream;
	to = packet->to;
	port = packet->target.port;
	if (!is_reachable(network, packet)) {
		if (!retransmit_or_time_out(network, packet, now_ns))
			return true;
	} else if (peer_has_rebooted(packet)) {
		close_end(&stream->ends[!packet->end]);
	} else if (!deliver(network, packet)) { /* retry after the receiver has had a turn */
		postpone(network, packet, now_ns + SECOND_NS / 1000);
		return true;
	} else if (stream && forward_stream(network, stream, !packet->end)) { /* the window has opened */
		engine_wake_node(network->plan.engine, packet->from);
	}
	free(packet);
	if (stream && (is_closed(stream) || is_drained(stream))) {
		bool has_more = false;

		for (const struct network_packet *other = network->packets; other; other = other->next)
			has_more |= other->stream == stream && !is_closed(stream);
		if (!has_more)
			drop_stream(network, stream);
	}
	if (stream)
		engine_wake_node(network->plan.engine, to);
	else
		turns_wake_port(network->plan.engine, to, port);
	return true;
}

uint64_t network_next_ns(const struct node_network *network)
{
	return network->packets ? network->packets->due_ns : UINT64_MAX;
}

/* ---- machines ---- */

void network_node_on(struct node_network *network, uint32_t node)
{
	if (network->shared->prefix[0])
		return;
	machine_network_enter(&network->plan.machines[node]);
	(void)write_file_once("/proc/sys/net/unix/max_dgram_qlen", QUEUE_LENGTH, sizeof QUEUE_LENGTH - 1, 0, 0);
	machine_network_leave();
}

/* Like pulling the cable: peers get no reset, and keep waiting. */
void network_node_off(struct node_network *network, uint32_t node)
{
	for (struct proxy_socket *proxy; (proxy = network->proxies[node]);) {
		network->proxies[node] = proxy->next;
		if (proxy->fd >= 0)
			close(proxy->fd);
		free(proxy);
	}
	for (struct network_stream *stream = network->streams; stream; stream = stream->next)
		for (int i = 0; i < 2; i++)
			if (stream->ends[i].node == node && !stream->ends[i].lost_power) {
				stream->ends[i].lost_power = stream->ends[i].is_eof = true;
				close_end(&stream->ends[i]);
			}
}

/* ---- setup ---- */

struct node_network *network_open(const struct network_plan *plan)
{
	struct node_network *network = allocate(1, sizeof *network);
	struct node_address *addresses;
	uint32_t count;

	network->plan = *plan;
	network->link_faults = link_faults_open(plan->scenario);
	network->shared = turns_attach_network(plan->engine, collect_packets, network);
	network->proxies = allocate(plan->scenario->node_count, sizeof *network->proxies);
	network->senders = allocate(plan->scenario->node_count, sizeof *network->senders);
	network->last_ns =
		allocate((size_t)plan->scenario->node_count * plan->scenario->node_count, sizeof *network->last_ns);
	addresses = node_addresses(plan->scenario, &count);
	for (uint32_t i = 0; i < count && i < SHARED_ADDRESSES; i++) {
		struct shared_address *address = &network->shared->addresses[network->shared->address_count++];

		memcpy(address->bytes, addresses[i].bytes, sizeof address->bytes);
		address->node = addresses[i].node;
	}
	free(addresses);
	return network;
}

void network_close(struct node_network *network)
{
	if (!network)
		return;
	while (network->streams)
		drop_stream(network, network->streams);
	for (uint32_t i = 0; i < network->plan.scenario->node_count; i++)
		network_node_off(network, i);
	while (network->packets) {
		struct network_packet *next = network->packets->next;

		free(network->packets);
		network->packets = next;
	}
	link_faults_close(network->link_faults);
	free(network->proxies);
	free(network->senders);
	free(network->last_ns);
	free(network);
}
