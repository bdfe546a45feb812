#include "sim/machine/node_network.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/addresses.h"
#include "sim/machine/syscalls/shared_state.h"

#define SECOND_NS 1000000000ull
#define PPM 1000000u
#define FILLING 65536u            /* bytes that stand for an answer that has not come: syscalls/sockets.c */
#define PARCEL_MOST 65536u        /* bytes that are read from a stream at once */
#define WINDOW 262144u            /* and that may be on their way */
#define RESEND_NS (SECOND_NS / 5) /* TCP's first; then twice as long each time, */
#define RESEND_MOST_NS (120 * SECOND_NS)
#define GIVE_UP_NS (924 * SECOND_NS) /* and after so long there is no connection any more */
#define CALL_NS SECOND_NS            /* the same for the first packet of a connection */
#define CALL_GIVE_UP_NS (127 * SECOND_NS)
#define NEIGHBOUR_NS (3 * SECOND_NS) /* nobody has such an address: so the kernel says after three questions */
#define QUEUE_LENGTH "1000"          /* datagrams that a socket holds, */
#define QUEUE_SHORTEST 10u           /* or so many, where that cannot be set */

enum kind { /* of what is on its way */
	    CARRIES_DATAGRAM,
	    CARRIES_BYTES,
	    CARRIES_END,     /* of a stream's direction */
	    CARRIES_CALL,    /* of a stream that begins */
	    CARRIES_ANSWER,  /* that it is there */
	    CARRIES_REFUSAL, /* number: errno */
};

struct network_parcel {
	struct network_parcel *next, *before;
	enum kind kind;
	uint32_t from, to;
	uint64_t due_ns, sent_ns, resend_ns;
	struct socket_endpoint source, target;
	struct network_stream *stream; /* NULL: a datagram's */
	uint32_t end;                  /* of it, that is reached */
	int number;
	size_t size, done;
	char bytes[];
};

struct network_stream {
	struct network_stream *next;
	struct end {
		int fd; /* votesim's side of the program's socket; -1: not open */
		uint32_t node;
		bool is_over;     /* nothing more comes from there */
		bool is_lost;     /* with its node's power */
		uint64_t last_ns; /* when what was sent last to it arrives */
		size_t coming;    /* bytes on their way to it */
	} ends[2];
	struct socket_endpoint source, target;
	bool is_open;
};

struct counterpart { /* votesim's socket with the name of a place on another node */
	struct counterpart *next;
	uint32_t node; /* on which it is */
	uint32_t to;   /* the node of the place */
	struct socket_endpoint place;
	int fd;
};

struct programs_network {
	struct network_plan plan;
	struct shared *shared;
	struct counterpart **counterparts; /* by node */
	struct network_stream *streams;
	struct network_parcel *parcels, *last; /* by due_ns, then as they were sent */
	uint32_t *lives;                       /* by node: packets until it dies; 0: it lives on */
	bool *is_dead;                         /* by node: it has */
	struct rate {                          /* by node: datagrams in this second */
		uint64_t second;
		uint32_t packets;
	} * rates;
	struct datagrams_sent *sent; /* by node */
	uint64_t *last_ns; /* from a node to another: when the last datagram comes that nothing has held up */
};

/* ---- sockets on a node ---- */

static uint32_t name_on(const struct programs_network *network, uint32_t node, const struct socket_endpoint *place,
			struct sockaddr_un *name)
{
	char prefix[sizeof network->shared->prefix + 16] = "";

	if (network->shared->prefix[0])
		snprintf(prefix, sizeof prefix, "%s%u-", network->shared->prefix, node);
	return endpoint_to_name(place, prefix, name);
}

static int open_on(const struct programs_network *network, uint32_t node, const struct socket_endpoint *place)
{
	struct sockaddr_un name = {0};
	uint32_t size = name_on(network, node, place, &name);
	int fd;

	machine_network_enter(&network->plan.machines[node]);
	fd = socket(AF_UNIX, (place->is_stream ? SOCK_STREAM : SOCK_DGRAM) | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd >= 0 && bind(fd, (const struct sockaddr *)&name, size) != 0) {
		close(fd);
		fd = -1;
	}
	machine_network_leave();
	return fd;
}

static bool is_same(const struct socket_endpoint *one, const struct socket_endpoint *other)
{
	return memcmp(one->address, other->address, sizeof one->address) == 0 && one->port == other->port &&
	       one->is_stream == other->is_stream;
}

static uint32_t node_at(const struct programs_network *network, const uint8_t address[16])
{
	for (uint32_t i = 0; i < network->shared->address_count; i++)
		if (memcmp(network->shared->addresses[i].bytes, address, 16) == 0)
			return network->shared->addresses[i].node;
	return UINT32_MAX;
}

static struct counterpart *counterpart_of(struct programs_network *network, uint32_t node,
					  const struct socket_endpoint *place)
{
	struct counterpart **all = &network->counterparts[node], *found = *all;

	while (found && !is_same(&found->place, place))
		found = found->next;
	if (found)
		return found;
	found = allocate(1, sizeof *found);
	*found = (struct counterpart){*all, node, node_at(network, place->address), *place,
				      open_on(network, node, place)};
	if (found->fd >= 0 && place->is_stream && listen(found->fd, 128) != 0) {
		close(found->fd);
		found->fd = -1;
	}
	*all = found;
	return found;
}

/* Who has no address of its own is seen by the node's first of that kind. */
static void show_address(const struct programs_network *network, uint32_t node, const uint8_t to[16],
			 uint8_t address[16])
{
	const uint8_t *own = ip_is_any(address) ? shared_node_address(network->shared, node, ip_is_v4(to)) : NULL;

	if (own)
		memcpy(address, own, 16);
}

/* Who listens there listens at that address, or at all. */
static bool name_listener(struct socket_endpoint *place, int way)
{
	static const uint8_t any4[16] = {[10] = 0xff, [11] = 0xff};

	if (way == 1)
		memcpy(place->address, any4, 16);
	if (way == 2)
		memset(place->address, 0, 16);
	return way < 3;
}

/* ---- what is on its way ---- */

/* Most come behind all others. */
static void put_parcel(struct programs_network *network, struct network_parcel *parcel)
{
	struct network_parcel *before = network->last;

	while (before && before->due_ns > parcel->due_ns)
		before = before->before;
	parcel->before = before;
	parcel->next = before ? before->next : network->parcels;
	*(before ? &before->next : &network->parcels) = parcel;
	*(parcel->next ? &parcel->next->before : &network->last) = parcel;
}

static void take_parcel(struct programs_network *network, struct network_parcel *parcel)
{
	*(parcel->before ? &parcel->before->next : &network->parcels) = parcel->next;
	*(parcel->next ? &parcel->next->before : &network->last) = parcel->before;
}

/* It comes later than was thought, and so does all that was sent along the same stream behind it. */
static void put_later(struct programs_network *network, struct network_parcel *parcel, uint64_t due_ns)
{
	struct network_parcel *behind = NULL, **last = &behind;

	for (struct network_parcel *one = network->parcels, *next; one; one = next) {
		next = one->next;
		if (one->stream != parcel->stream || one->end != parcel->end)
			continue;
		take_parcel(network, one);
		one->next = NULL;
		*last = one;
		last = &one->next;
	}
	parcel->due_ns = due_ns;
	put_parcel(network, parcel);
	for (struct network_parcel *next; behind; behind = next) {
		next = behind->next;
		if (behind->due_ns < due_ns)
			behind->due_ns = due_ns;
		put_parcel(network, behind);
	}
	if (parcel->stream->ends[parcel->end].last_ns < due_ns)
		parcel->stream->ends[parcel->end].last_ns = due_ns;
}

static uint64_t travel_ns(const struct programs_network *network, const struct network_way *way)
{
	uint64_t ns = way->latency_ns;

	if (way->jitter_ns)
		ns += network->plan.draw(network->plan.ctx, (uint32_t)way->jitter_ns + 1, false);
	return ns;
}

static bool is_lost(const struct programs_network *network, const struct network_way *way)
{
	return way->loss_ppm && network->plan.draw(network->plan.ctx, PPM, true) < way->loss_ppm;
}

static struct network_parcel *new_parcel(const struct programs_network *network, enum kind kind, uint32_t from,
					 uint32_t to, const void *bytes, size_t size)
{
	struct network_parcel *parcel = allocate(1, sizeof *parcel + size);

	parcel->kind = kind;
	parcel->from = from;
	parcel->to = to;
	parcel->sent_ns = turns_now_ns(network->plan.turns);
	parcel->resend_ns = kind == CARRIES_CALL ? CALL_NS : RESEND_NS;
	parcel->size = size;
	if (size)
		memcpy(parcel->bytes, bytes, size);
	return parcel;
}

void network_kill_after(struct programs_network *network, uint32_t node, uint32_t packets)
{
	network->lives[node] = packets;
	network->is_dead[node] = false;
}

/* What a node has sent is told as the next second begins for it. */
static void watch_rate(struct programs_network *network, uint32_t node)
{
	struct rate *rate = &network->rates[node];
	uint64_t second = turns_now_ns(network->plan.turns) / SECOND_NS;

	if (second != rate->second) {
		if (network->plan.storm && rate->packets > network->plan.storm)
			network->plan.tell_storm(network->plan.ctx, node, rate->packets);
		*rate = (struct rate){.second = second};
	}
	rate->packets++;
}

struct datagrams_sent network_take_sent(struct programs_network *network, uint32_t node)
{
	struct datagrams_sent sent = network->sent[node];

	network->sent[node] = (struct datagrams_sent){0};
	return sent;
}

static void note_kind(struct datagrams_sent *sent, uint32_t size)
{
	uint32_t i = 0;

	sent->sent++;
	while (i < sent->count && sent->last[i].size != size)
		i++;
	if (i == DATAGRAM_KINDS_MAX)
		return;
	sent->last[i].size = size;
	sent->last[i].number = sent->sent;
	sent->count += i == sent->count;
}

static void count_packet(struct programs_network *network, uint32_t node, size_t size)
{
	note_kind(&network->sent[node], (uint32_t)size);
	watch_rate(network, node);
	if (!network->lives[node] || --network->lives[node])
		return;
	network->is_dead[node] = true;
	network->plan.die(network->plan.ctx, node);
}

/* Networks keep the order of what goes one way, but for packets that something befalls. Were it otherwise, real daemons
 * would take minutes to find each other. */
static uint64_t arrival_ns(struct programs_network *network, const struct network_parcel *parcel,
			   const struct network_way *way, uint64_t late_ns)
{
	uint64_t *last_ns = network->last_ns + (size_t)parcel->from * network->plan.scenario->node_count + parcel->to;
	uint64_t due_ns = parcel->sent_ns + travel_ns(network, way);

	if (due_ns < *last_ns)
		due_ns = *last_ns;
	if (!late_ns)
		*last_ns = due_ns;
	return due_ns + late_ns;
}

static void send_datagram(struct programs_network *network, uint32_t from, const struct socket_endpoint *source,
			  const struct socket_endpoint *target, const void *bytes, size_t size)
{
	static const uint64_t late_ns[PACKET_FATE_COUNT] = {
		[PACKET_LATE] = SECOND_NS / 1000, [PACKET_LATER] = SECOND_NS / 10, [PACKET_LATEST] = SECOND_NS};
	uint32_t to = node_at(network, target->address);
	struct network_way way = network->plan.way(network->plan.ctx, from, to);
	enum packet_fate fate;

	if (network->is_dead[from])
		return;
	count_packet(network, from, size);
	if (!way.is_open || is_lost(network, &way))
		return;
	fate = network->plan.fate(network->plan.ctx);
	for (uint32_t copies = fate == PACKET_LOST ? 0 : fate == PACKET_TWICE ? 2 : 1; copies; copies--) {
		struct network_parcel *parcel = new_parcel(network, CARRIES_DATAGRAM, from, to, bytes, size);

		parcel->source = *source;
		parcel->target = *target;
		parcel->due_ns = arrival_ns(network, parcel, &way, late_ns[fate]);
		put_parcel(network, parcel);
	}
}

/* To one end of a stream, behind all that is on its way there. */
static void send_along(struct programs_network *network, struct network_stream *stream, uint32_t end, enum kind kind,
		       const void *bytes, size_t size, int number)
{
	uint32_t from = stream->ends[!end].node, to = stream->ends[end].node;
	struct network_way way = network->plan.way(network->plan.ctx, from, to);
	struct network_parcel *parcel = new_parcel(network, kind, from, to, bytes, size);

	parcel->stream = stream;
	parcel->end = end;
	parcel->number = number;
	parcel->due_ns = parcel->sent_ns + travel_ns(network, &way);
	for (uint64_t wait_ns = RESEND_NS; is_lost(network, &way) && wait_ns < RESEND_MOST_NS; wait_ns *= 2)
		parcel->due_ns += wait_ns;
	if (parcel->due_ns < stream->ends[end].last_ns)
		parcel->due_ns = stream->ends[end].last_ns;
	stream->ends[end].last_ns = parcel->due_ns;
	stream->ends[end].coming += size;
	put_parcel(network, parcel);
}

/* ---- streams ---- */

static void close_end(struct end *end)
{
	if (end->fd >= 0)
		close(end->fd);
	end->fd = -1;
}

/* The program finds that out as its socket ends while votesim has left something unread there. */
static void refuse_stream(struct programs_network *network, struct network_stream *stream, int error)
{
	struct shared_connect_error *refusal =
		&network->shared->connect_errors[stream->source.port % SHARED_CONNECT_ERRORS];

	*refusal = (struct shared_connect_error){stream->ends[0].node, stream->source.port, (uint32_t)error};
	close_end(&stream->ends[0]);
}

static void drop_stream(struct programs_network *network, struct network_stream *stream)
{
	struct network_stream **at = &network->streams;

	for (struct network_parcel *parcel = network->parcels, *next; parcel; parcel = next) {
		next = parcel->next;
		if (parcel->stream != stream)
			continue;
		take_parcel(network, parcel);
		free(parcel);
	}
	while (*at != stream)
		at = &(*at)->next;
	*at = stream->next;
	close_end(&stream->ends[0]);
	close_end(&stream->ends[1]);
	free(stream);
}

static void take_call(struct programs_network *network, const struct counterpart *counterpart)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;
	struct network_stream *stream;
	struct socket_endpoint source;
	int fd;

	while ((fd = accept4(counterpart->fd, (struct sockaddr *)&name, &size, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0) {
		if (!endpoint_from_name(&name, size, &source)) {
			close(fd);
			continue;
		}
		show_address(network, counterpart->node, counterpart->place.address, source.address);
		stream = allocate(1, sizeof *stream);
		*stream = (struct network_stream){
			.next = network->streams,
			.ends = {{.fd = fd, .node = counterpart->node},
				 {.fd = -1, .node = node_at(network, counterpart->place.address)}},
			.source = source,
			.target = counterpart->place,
		};
		network->streams = stream;
		send_along(network, stream, 1, CARRIES_CALL, NULL, 0, 0);
		size = sizeof name;
	}
}

/* The program there that listens gets it, from the caller's address. */
static int reach_listener(const struct programs_network *network, const struct network_stream *stream)
{
	uint32_t node = stream->ends[1].node;
	struct socket_endpoint place = stream->target;
	int fd, error = ECONNREFUSED;
	struct sockaddr_un name = {0};

	if (!network->plan.machines[node].is_on)
		return -ECONNREFUSED;
	fd = open_on(network, node, &stream->source);
	if (fd < 0)
		return -EADDRINUSE;
	for (int way = 0; error == ECONNREFUSED && name_listener(&place, way); way++) {
		uint32_t size = name_on(network, node, &place, &name);

		error = connect(fd, (const struct sockaddr *)&name, size) == 0 ? 0 : errno;
	}
	if (!error)
		return fd;
	close(fd);
	return -error;
}

static void take_filling(int fd)
{
	char bytes[4096];

	for (uint32_t left = FILLING; left;) {
		ssize_t got = read(fd, bytes, left < sizeof bytes ? left : sizeof bytes);

		if (got <= 0)
			return;
		left -= (uint32_t)got;
	}
}

/* Reads what the program has sent to the other end. True: there was something. */
static bool read_end(struct programs_network *network, struct network_stream *stream, uint32_t end)
{
	struct end *from = &stream->ends[end], *to = &stream->ends[!end];
	static char bytes[PARCEL_MOST];
	bool is_any = false;

	while (stream->is_open && from->fd >= 0 && !from->is_over && to->coming < WINDOW) {
		ssize_t got = read(from->fd, bytes, sizeof bytes);

		if (got < 0 && (errno == EAGAIN || errno == EINTR))
			break;
		is_any = true;
		if (got > 0) {
			send_along(network, stream, !end, CARRIES_BYTES, bytes, (size_t)got, 0);
			continue;
		}
		from->is_over = true;
		send_along(network, stream, !end, CARRIES_END, NULL, 0, got < 0);
	}
	return is_any;
}

/* ---- taking, bringing ---- */

static void read_datagrams(struct programs_network *network, const struct counterpart *counterpart)
{
	static char bytes[65536];
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;
	struct socket_endpoint source;
	uint32_t count = 0;
	ssize_t got;

	while ((got = recvfrom(counterpart->fd, bytes, sizeof bytes, MSG_DONTWAIT, (struct sockaddr *)&name,
			       &size)) >= 0) {
		if (endpoint_from_name(&name, size, &source)) {
			show_address(network, counterpart->node, counterpart->place.address, source.address);
			send_datagram(network, counterpart->node, &source, &counterpart->place, bytes, (size_t)got);
		}
		size = sizeof name;
		count++;
	}
	if (count >= QUEUE_SHORTEST) /* somebody may have waited for room */
		turns_stir(network->plan.turns, counterpart->node);
}

static bool was_sent_to(const struct shared *shared, uint32_t node)
{
	return shared->sent_anywhere || node >= SHARED_NODES || shared->sent_to[node / 64] >> node % 64 & 1;
}

static void collect_streams(struct programs_network *network)
{
	struct shared *shared = network->shared;
	uint32_t node = shared->sender - 1;

	for (; shared->proxy_request_count; shared->proxy_request_count--) {
		uint32_t last = shared->proxy_request_count - 1;

		counterpart_of(network, shared->proxy_requests[last].node, &shared->proxy_requests[last].endpoint);
	}
	for (const struct counterpart *one = shared->sender ? network->counterparts[node] : NULL; one;
	     one = one->next) {
		if (one->fd < 0 || !was_sent_to(shared, one->to))
			continue;
		if (one->place.is_stream)
			take_call(network, one);
		else
			read_datagrams(network, one);
	}
	for (struct network_stream *stream = network->streams; stream; stream = stream->next)
		for (uint32_t end = 0; end < 2; end++)
			if (read_end(network, stream, end))
				turns_stir(network->plan.turns, stream->ends[end].node);
	shared->sender = shared->sent_anywhere = 0;
	memset(shared->sent_to, 0, sizeof shared->sent_to);
}

static void bring_datagram(struct programs_network *network, const struct network_parcel *parcel)
{
	const struct counterpart *from;
	struct socket_endpoint place = parcel->target;
	struct sockaddr_un name = {0};

	if (!network->plan.machines[parcel->to].is_on)
		return;
	from = counterpart_of(network, parcel->to, &parcel->source);
	for (int way = 0; from->fd >= 0 && name_listener(&place, way); way++) {
		uint32_t size = name_on(network, parcel->to, &place, &name);

		if (sendto(from->fd, parcel->bytes, parcel->size, MSG_DONTWAIT, (const struct sockaddr *)&name,
			   size) >= 0 ||
		    errno != ECONNREFUSED)
			return;
	}
}

/* False: it has to be sent again. */
static bool bring_call(struct programs_network *network, struct network_stream *stream)
{
	int fd = reach_listener(network, stream);

	if (fd == -EAGAIN)
		return false;
	if (fd < 0) {
		send_along(network, stream, 0, CARRIES_REFUSAL, NULL, 0, ECONNREFUSED);
		return true;
	}
	stream->ends[1].fd = fd;
	send_along(network, stream, 0, CARRIES_ANSWER, NULL, 0, 0);
	return true;
}

/* False: there is no room for all of it. */
static bool bring_bytes(struct network_stream *stream, struct network_parcel *parcel)
{
	struct end *end = &stream->ends[parcel->end];

	while (parcel->done < parcel->size) {
		ssize_t got = send(end->fd, parcel->bytes + parcel->done, parcel->size - parcel->done,
				   MSG_DONTWAIT | MSG_NOSIGNAL);

		if (got < 0 && errno == EAGAIN)
			return false;
		if (got < 0) { /* nobody reads it any more, which its sender is told */
			close_end(&stream->ends[!parcel->end]);
			break;
		}
		parcel->done += (size_t)got;
	}
	end->coming -= parcel->size;
	return true;
}

static bool bring(struct programs_network *network, struct network_parcel *parcel)
{
	struct network_stream *stream = parcel->stream;

	switch (parcel->kind) {
	case CARRIES_DATAGRAM:
		bring_datagram(network, parcel);
		return true;
	case CARRIES_CALL:
		return bring_call(network, stream);
	case CARRIES_ANSWER:
		take_filling(stream->ends[0].fd);
		stream->is_open = true;
		network->shared->sender = 1 + parcel->from;
		return true;
	case CARRIES_REFUSAL:
		refuse_stream(network, stream, parcel->number);
		return true;
	case CARRIES_BYTES:
		return bring_bytes(stream, parcel);
	case CARRIES_END:
		if (parcel->number)
			close_end(&stream->ends[parcel->end]);
		else
			shutdown(stream->ends[parcel->end].fd, SHUT_WR);
		return true;
	}
	return true;
}

/* Nobody answers: TCP tries again, later and later, and gives up in the end. True: it has. */
static bool try_later(struct programs_network *network, struct network_parcel *parcel, uint64_t now_ns)
{
	struct network_stream *stream = parcel->stream;
	bool is_on = network->plan.has_power(network->plan.ctx, parcel->to);
	uint64_t most_ns = parcel->kind != CARRIES_CALL ? GIVE_UP_NS : is_on ? CALL_GIVE_UP_NS : NEIGHBOUR_NS;

	if (now_ns - parcel->sent_ns < most_ns) {
		uint64_t due_ns = now_ns + parcel->resend_ns, last_ns = parcel->sent_ns + most_ns;

		parcel->resend_ns = parcel->resend_ns * 2 < RESEND_MOST_NS ? parcel->resend_ns * 2 : RESEND_MOST_NS;
		put_later(network, parcel, due_ns < last_ns ? due_ns : last_ns);
		return false;
	}
	if (parcel->kind == CARRIES_CALL)
		refuse_stream(network, stream, is_on ? ETIMEDOUT : EHOSTUNREACH);
	else
		close_end(&stream->ends[!parcel->end]);
	return true;
}

static bool is_reached(const struct programs_network *network, const struct network_parcel *parcel)
{
	if (!parcel->stream)
		return true;
	return network->plan.way(network->plan.ctx, parcel->from, parcel->to).is_open &&
	       network->plan.has_power(network->plan.ctx, parcel->to);
}

/* What comes to an end that has lost its power since meets a kernel that knows nothing of it. */
static bool is_unknown(const struct network_parcel *parcel)
{
	return parcel->stream && parcel->stream->ends[parcel->end].is_lost;
}

static bool is_done(const struct network_stream *stream)
{
	return stream->ends[0].fd < 0 && (stream->ends[1].fd < 0 || !stream->is_open);
}

/* Both directions have ended, and all has arrived. */
static bool is_spent(const struct network_stream *stream)
{
	return stream->ends[0].is_over && stream->ends[1].is_over && !stream->ends[0].coming &&
	       !stream->ends[1].coming;
}

bool network_deliver(struct programs_network *network)
{
	uint64_t now_ns = turns_now_ns(network->plan.turns);
	struct network_parcel *parcel = network->parcels;
	struct network_stream *stream;
	uint32_t to;
	uint16_t port;

	if (!parcel || parcel->due_ns > now_ns)
		return false;
	take_parcel(network, parcel);
	stream = parcel->stream;
	to = parcel->to;
	port = parcel->target.port;
	if (!is_reached(network, parcel)) {
		if (!try_later(network, parcel, now_ns))
			return true;
	} else if (is_unknown(parcel)) {
		close_end(&stream->ends[!parcel->end]);
	} else if (!bring(network, parcel)) { /* as soon as there is room; by then the program has had a turn */
		put_later(network, parcel, now_ns + SECOND_NS / 1000);
		return true;
	} else if (stream && read_end(network, stream, !parcel->end)) { /* more may be on its way now */
		turns_stir(network->plan.turns, parcel->from);
	}
	free(parcel);
	if (stream && (is_done(stream) || is_spent(stream))) {
		bool has_more = false;

		for (const struct network_parcel *other = network->parcels; other; other = other->next)
			has_more |= other->stream == stream && !is_done(stream);
		if (!has_more)
			drop_stream(network, stream);
	}
	if (stream)
		turns_stir(network->plan.turns, to);
	else
		turns_stir_port(network->plan.turns, to, port);
	return true;
}

uint64_t network_next_ns(const struct programs_network *network)
{
	return network->parcels ? network->parcels->due_ns : UINT64_MAX;
}

/* ---- machines ---- */

void network_node_on(struct programs_network *network, uint32_t node)
{
	int fd;

	if (network->shared->prefix[0])
		return;
	machine_network_enter(&network->plan.machines[node]);
	fd = open("/proc/sys/net/unix/max_dgram_qlen", O_WRONLY | O_CLOEXEC);
	machine_network_leave();
	if (fd < 0)
		return;
	(void)!write(fd, QUEUE_LENGTH, sizeof QUEUE_LENGTH - 1);
	close(fd);
}

/* Its cable is pulled: others hear nothing, and wait. */
void network_node_off(struct programs_network *network, uint32_t node)
{
	for (struct counterpart *gone; (gone = network->counterparts[node]);) {
		network->counterparts[node] = gone->next;
		if (gone->fd >= 0)
			close(gone->fd);
		free(gone);
	}
	for (struct network_stream *stream = network->streams; stream; stream = stream->next)
		for (int i = 0; i < 2; i++)
			if (stream->ends[i].node == node && !stream->ends[i].is_lost) {
				stream->ends[i].is_lost = stream->ends[i].is_over = true;
				close_end(&stream->ends[i]);
			}
}

/* ---- the whole ---- */

static void serve_network(void *ctx)
{
	struct programs_network *network = ctx;

	collect_streams(network);
}

struct programs_network *network_open(const struct network_plan *plan)
{
	struct programs_network *network = allocate(1, sizeof *network);
	struct node_address *addresses;
	uint32_t count;

	network->plan = *plan;
	network->shared = turns_shared(plan->turns);
	network->counterparts = allocate(plan->scenario->node_count, sizeof *network->counterparts);
	network->lives = allocate(plan->scenario->node_count, sizeof *network->lives);
	network->is_dead = allocate(plan->scenario->node_count, sizeof *network->is_dead);
	network->rates = allocate(plan->scenario->node_count, sizeof *network->rates);
	network->sent = allocate(plan->scenario->node_count, sizeof *network->sent);
	network->last_ns =
		allocate((size_t)plan->scenario->node_count * plan->scenario->node_count, sizeof *network->last_ns);
	addresses = addresses_of(plan->scenario, &count);
	for (uint32_t i = 0; i < count && i < SHARED_ADDRESSES; i++) {
		struct shared_address *address = &network->shared->addresses[network->shared->address_count++];

		memcpy(address->bytes, addresses[i].bytes, sizeof address->bytes);
		address->node = addresses[i].node;
	}
	free(addresses);
	turns_serve(plan->turns, serve_network, network);
	return network;
}

void network_close(struct programs_network *network)
{
	if (!network)
		return;
	while (network->streams)
		drop_stream(network, network->streams);
	for (uint32_t i = 0; i < network->plan.scenario->node_count; i++)
		network_node_off(network, i);
	while (network->parcels) {
		struct network_parcel *next = network->parcels->next;

		free(network->parcels);
		network->parcels = next;
	}
	free(network->counterparts);
	free(network->lives);
	free(network->is_dead);
	free(network->rates);
	free(network->sent);
	free(network->last_ns);
	free(network);
}
