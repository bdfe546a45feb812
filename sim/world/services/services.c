/* The connections of real programs to corosync's services, on every node. */
#include "sim/world/services/services.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"

static const struct service_kind *const kinds[SERVICE_COUNT] = {
	[SERVICE_CMAP] = &service_cmap,
	[SERVICE_CFG] = &service_cfg,
	[SERVICE_CPG] = &service_cpg,
	[SERVICE_QUORUM] = &service_quorum,
	[SERVICE_VOTEQUORUM] = &service_votequorum,
};

struct services { /* what does not change: where things lie in the block */
	size_t connections_at;
	size_t clients_at; /* by client of the scenario: its connection */
	size_t used_at;    /* connections from this one on have never been used */
	size_t sent_at;    /* by node: struct sent */
	size_t rooms_at[SERVICE_COUNT], room_bytes[SERVICE_COUNT]; /* by node */
};

#define DETAIL_WAITED 0u  /* of an event: connections that waited for their daemon */
#define DETAIL_SERVICE 1u /* and above: of that service */

struct request_asked { /* a request that waits, in the pool */
	uint32_t next;
	uint32_t size;
	/* size bytes */
};

static const struct services *services(const struct world *world)
{
	return participant_own(world, &corosync_services);
}

static uint32_t *used(const struct world *world)
{
	return (uint32_t *)(void *)(world->block + services(world)->used_at);
}

struct connection *connection_of(const struct world *world, uint32_t connection)
{
	ALWAYS(connection < CONNECTIONS_MAX);
	return (struct connection *)(void *)(world->block + services(world)->connections_at) + connection;
}

static uint32_t *of_client(const struct world *world, uint32_t client)
{
	return (uint32_t *)(void *)(world->block + services(world)->clients_at) + client;
}

struct sent {                 /* what a program has asked for travels on the ring */
	uint32_t generation;  /* of the ring */
	uint32_t number;      /* of the message there */
	uint32_t connections; /* so many has the node had */
};

static struct sent *sent_by(const struct world *world, uint32_t node)
{
	return (struct sent *)(void *)(world->block + services(world)->sent_at) + node;
}

void connection_stand_for(struct world *world, uint32_t connection, uint32_t client)
{
	connection_of(world, connection)->client = client;
	*of_client(world, client) = connection;
}

uint32_t connection_of_client(const struct world *world, uint32_t client)
{
	return *of_client(world, client);
}

uint32_t connection_next(const struct world *world, enum corosync_service service, uint32_t node, uint32_t after)
{
	for (uint32_t i = after == NONE ? 0 : after + 1; i < *used(world); i++) {
		const struct connection *connection = connection_of(world, i);

		if (connection->phase == CONNECTION_OPEN && connection->service == service &&
		    connection->node == node)
			return i;
	}
	return NONE;
}

/* ---- what waits for a daemon ---- */

static bool connection_waits(const struct connection *connection, uint32_t node)
{
	return connection->node == node && (connection->phase == CONNECTION_WAITS || connection->asked_first);
}

static bool some_wait(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < *used(world); i++)
		if (connection_waits(connection_of(world, i), node))
			return true;
	return false;
}

/* Those that waited for the daemon are served in an event of their own, which may need room. */
static void go_on_soon(struct world *world, uint32_t node, uint64_t after_ns)
{
	if (some_wait(world, node))
		participant_event(world, &corosync_services, state_of(world)->now_ns + after_ns, false,
				  (struct event){.a = node, .b = node_of(world, node)->boots});
}

/* ---- what services keep, and do later ---- */

void *service_room(const struct world *world, enum corosync_service service, uint32_t node)
{
	return world->block + services(world)->rooms_at[service] + node * services(world)->room_bytes[service];
}

void service_event(struct world *world, enum corosync_service service, uint32_t node, uint64_t time_ns, bool timer,
		   uint32_t what)
{
	participant_event(world, &corosync_services, time_ns, timer,
			  (struct event){.a = node,
					 .b = node_of(world, node)->boots,
					 .c = what,
					 .detail = (uint16_t)(DETAIL_SERVICE + service)});
}

/* ---- what programs get ---- */

static void put_to_connection(struct world *world, enum outgoing_kind kind, uint32_t connection, const void *bytes,
			      size_t size)
{
	struct outgoing output = {.kind = kind,
				  .node = connection_of(world, connection)->node,
				  .service = (enum corosync_service)connection_of(world, connection)->service,
				  .connection = connection,
				  .data = bytes,
				  .size = size};

	world_put(world, &output);
}

void connection_answer(struct world *world, uint32_t connection, const void *bytes, size_t size)
{
	connection_counts(world, connection)->answers++;
	put_to_connection(world, OUT_REPLY, connection, bytes, size);
	if (connection_of(world, connection)->awaits)
		go_on_soon(world, connection_of(world, connection)->node, 0);
	connection_of(world, connection)->awaits = 0;
}

void connection_answer_status(struct world *world, uint32_t connection, uint32_t id, int error)
{
	unsigned char answer[WIRE_ANSWER_SIZE] = {0};

	wire_set_header(answer, id, sizeof answer, error);
	connection_answer(world, connection, answer, sizeof answer);
}

void connection_tell(struct world *world, uint32_t connection, const void *bytes, size_t size)
{
	connection_counts(world, connection)->events++;
	put_to_connection(world, OUT_EVENT, connection, bytes, size);
}

void connection_later(struct world *world, uint32_t connection)
{
	connection_of(world, connection)->awaits = 1;
}

/* ---- requests, in their order ---- */

static size_t asked_size(const struct request_asked *asked)
{
	return sizeof *asked + asked->size;
}

/* A copy to free(), with room behind it. */
static struct request_asked *copy_asked(const void *bytes, size_t size)
{
	struct request_asked *copy = allocate(1, sizeof *copy + size + REQUEST_ROOM);

	copy->size = (uint32_t)size;
	if (size)
		memcpy(copy + 1, bytes, size);
	return copy;
}

static void put_off(struct world *world, uint32_t number, const struct request_asked *asked)
{
	struct connection *connection;
	uint32_t reference;

	world_reserve(world, 0, 2 * asked_size(asked) + 64);
	reference = pool_take(world, asked_size(asked));
	memcpy(pool_at(world, reference), asked, asked_size(asked));
	connection = connection_of(world, number);
	if (connection->asked_last)
		((struct request_asked *)pool_at(world, connection->asked_last))->next = reference;
	else
		connection->asked_first = reference;
	connection->asked_last = reference;
}

/* The oldest that waits. */
static struct request_asked *take_asked(struct world *world, struct connection *connection)
{
	uint32_t reference = connection->asked_first;
	const struct request_asked *asked = pool_at(world, reference);
	struct request_asked *copy = copy_asked(asked + 1, asked->size);

	connection->asked_first = asked->next;
	if (!connection->asked_first)
		connection->asked_last = 0;
	pool_free(world, reference, asked_size(copy));
	return copy;
}

static void forget_asked(struct world *world, struct connection *connection)
{
	while (connection->asked_first)
		free(take_asked(world, connection));
}

static uint32_t last_pending(const struct world *world, uint32_t node)
{
	return node_of(world, node)->ring == NONE ? 0 : ring_of(world, node_of(world, node)->ring)->pending_last;
}

static void note_sent(struct world *world, uint32_t node)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);
	struct sent sent = {ring->generation, ring->ordered, sent_by(world, node)->connections};

	for (uint32_t i = ring->pending_first; i; i = message_at(world, i)->next)
		sent.number++;
	*sent_by(world, node) = sent;
}

static void serve_asked(struct world *world, uint32_t number, const struct request_asked *asked)
{
	const struct service_kind *kind = kinds[connection_of(world, number)->service];
	const unsigned char *bytes = (const unsigned char *)(asked + 1);
	uint32_t node = connection_of(world, number)->node, last = last_pending(world, node), id = wire_u32(bytes, 0);

	connection_counts(world, number)->requests++;
	world_reserve_call(world);
	if (id >= kind->request_count)
		connection_answer_status(world, number, 0, VQ_ERR_INVALID_PARAM);
	else
		kind->request(world, number, bytes, asked->size);
	if (last_pending(world, node) != last && !(kind->unseen >> id & 1u))
		note_sent(world, node);
}

/* Does the node's daemon look at its sockets? */
static bool listens(const struct world *world, uint32_t node)
{
	return !node_of(world, node)->paused && !node_of(world, node)->aborted;
}

static bool may_serve(const struct world *world, const struct connection *connection)
{
	return connection->phase == CONNECTION_OPEN && !connection->awaits && !connection->held &&
	       listens(world, connection->node);
}

static void serve_waiting(struct world *world, uint32_t number)
{
	while (connection_of(world, number)->asked_first && may_serve(world, connection_of(world, number))) {
		struct request_asked *asked = take_asked(world, connection_of(world, number));

		serve_asked(world, number, asked);
		free(asked);
	}
}

static void hear_request(struct world *world, const struct incoming *input)
{
	const struct connection *connection = connection_of(world, input->connection);
	struct request_asked *asked;

	if (connection->phase == CONNECTION_FREE)
		return;
	asked = copy_asked(input->data, input->size);
	if (!connection->asked_first && may_serve(world, connection))
		serve_asked(world, input->connection, asked);
	else
		put_off(world, input->connection, asked);
	free(asked);
}

/* ---- connections come and go ---- */

static void free_connection(struct world *world, uint32_t number)
{
	counts_end(world, number);
	connection_of(world, number)->phase = CONNECTION_FREE;
}

static void decide_asked(struct world *world, uint32_t number)
{
	struct connection *connection = connection_of(world, number);
	const struct service_kind *kind = kinds[connection->service];
	int error = 0;

	connection->boots = node_of(world, connection->node)->boots;
	connection->phase = CONNECTION_OPEN;
	if (!node_of(world, connection->node)->up)
		error = ECONNREFUSED;
	else if (!node_of(world, connection->node)->serves)
		error = EAGAIN;
	else if (!kind)
		error = ENOTSUP;
	else if (kind->open)
		error = kind->open(world, number);
	connection = connection_of(world, number);
	if (error)
		free_connection(world, number);
	world_put(world, &(struct outgoing){.kind = OUT_ACCEPT,
					    .node = connection->node,
					    .service = (enum corosync_service)connection->service,
					    .connection = number,
					    .error = (uint32_t)error});
	if (!error)
		stats_connection(world, number, true);
}

/* Messages go round the ring while a program starts: what others at its node have asked for is done when it connects.
 * Programs that take no time wait for that here. */
static bool is_early(const struct world *world, uint32_t of)
{
	const struct node_state *node = node_of(world, of);
	const struct sent *sent = sent_by(world, of);
	const struct ring_state *ring;

	if (!node->up)
		return false;
	ring = ring_of(world, node->ring);
	return sent->generation == ring->generation && node->barriers == ring->member_count &&
	       node->delivered < sent->number;
}

static void decide_in_time(struct world *world, uint32_t number)
{
	uint32_t node = connection_of(world, number)->node;

	if (is_early(world, node))
		go_on_soon(world, node, world->scenario->network.latency_ns + 1);
	else
		decide_asked(world, number);
}

static void connect_program(struct world *world, const struct incoming *input)
{
	uint32_t number = input->connection;

	if (number >= *used(world))
		*used(world) = number + 1;
	*connection_of(world, number) = (struct connection){
		.node = input->node, .client = NONE, .phase = CONNECTION_WAITS, .service = (uint8_t)input->service};
	counts_begin(world, number, ++sent_by(world, input->node)->connections, input->data, input->size);
	world_reserve_call(world);
	if (listens(world, input->node))
		decide_in_time(world, number);
}

static void end_connection(struct world *world, uint32_t number)
{
	struct connection *connection = connection_of(world, number);
	const struct service_kind *kind = kinds[connection->service];

	if (connection->phase == CONNECTION_FREE)
		return;
	forget_asked(world, connection);
	world_reserve_call(world);
	if (connection_of(world, number)->phase == CONNECTION_OPEN) {
		if (kind->close)
			kind->close(world, number);
		stats_connection(world, number, false);
	}
	free_connection(world, number);
}

static void services_input(struct world *world, const struct incoming *input)
{
	switch (input->kind) {
	case IN_CONNECT:
		connect_program(world, input);
		break;
	case IN_REQUEST:
		hear_request(world, input);
		break;
	case IN_CLOSE:
		end_connection(world, input->connection);
		break;
	default:
		break;
	}
}

/* ---- a participant of the run ---- */

static size_t services_join(struct world *world, size_t at, void **own)
{
	struct services *services;

	if (!scenario_serves_programs(world->scenario))
		return at;
	services = allocate(1, sizeof *services);
	services->connections_at = at;
	at += CONNECTIONS_MAX * sizeof(struct connection);
	services->clients_at = at;
	at += world->client_count * sizeof(uint32_t);
	services->used_at = at;
	at += 2 * sizeof(uint32_t);
	services->sent_at = at;
	at += world->node_count * sizeof(struct sent);
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (!kinds[i] || !kinds[i]->node_bytes)
			continue;
		services->rooms_at[i] = at = (at + 7) & ~(size_t)7;
		services->room_bytes[i] = (kinds[i]->node_bytes(world) + 7) & ~(size_t)7;
		at += world->node_count * services->room_bytes[i];
	}
	*own = services;
	return (at + 63) & ~(size_t)63;
}

static bool services_rest(const struct world *world)
{
	(void)world;
	return true;
}

static void services_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, connection_of(world, 0), *used(world) * sizeof(struct connection));
	XXH3_128bits_update(hash, of_client(world, 0), world->client_count * sizeof(uint32_t));
	XXH3_128bits_update(hash, sent_by(world, 0), world->node_count * sizeof(struct sent));
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		XXH3_128bits_update(hash, service_room(world, (enum corosync_service)i, 0),
				    world->node_count * services(world)->room_bytes[i]);
}

/* In the order of their numbers. */
static void go_on(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < *used(world); i++) {
		if (!connection_waits(connection_of(world, i), node) || !listens(world, node))
			continue;
		world_reserve_call(world);
		if (connection_of(world, i)->phase == CONNECTION_WAITS)
			decide_in_time(world, i);
		serve_waiting(world, i);
	}
}

static bool is_stale(const struct world *world, struct event event)
{
	return !node_of(world, event.a)->up || node_of(world, event.a)->boots != event.b ||
	       ((event.detail & 0xffu) == DETAIL_WAITED && !some_wait(world, event.a));
}

static void services_event(struct world *world, struct event event)
{
	uint32_t detail = event.detail & 0xffu;

	if (is_stale(world, event))
		return;
	world_reserve_call(world);
	if (detail == DETAIL_WAITED)
		go_on(world, event.a);
	else
		kinds[detail - DETAIL_SERVICE]->event(world, event.a, event.c);
}

static void end_all(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < *used(world); i++) {
		struct connection *connection = connection_of(world, i);

		if (connection->phase == CONNECTION_FREE || connection->node != node)
			continue;
		forget_asked(world, connection);
		free_connection(world, i);
	}
}

static void services_hear(struct world *world, enum node_news news, uint32_t node)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		if (kinds[i] && kinds[i]->hear)
			kinds[i]->hear(world, news, node);
	if (news == NODE_DIES || news == NODE_LOSES_POWER)
		end_all(world, node);
	else if (news == NODE_RESUMES)
		go_on_soon(world, node, 0);
}

static bool services_own(const struct world *world, uint32_t client)
{
	return world->scenario->clients[client].real;
}

void service_hold(struct world *world, enum corosync_service service, uint32_t node, enum hold why, bool held)
{
	uint32_t reasons = held ? why : 0;

	for (uint32_t i = connection_next(world, service, node, NONE); i != NONE;
	     i = connection_next(world, service, node, i)) {
		struct connection *connection = connection_of(world, i);

		connection->held = (uint8_t)(held ? connection->held | why : connection->held & ~(uint32_t)why);
		reasons |= connection->held;
	}
	world_put(world, &(struct outgoing){.kind = OUT_HOLD,
					    .node = node,
					    .service = service,
					    .connection = NONE,
					    .is_held = reasons != 0});
	if (!reasons && why == HOLD_FULL) /* after a sync those of all services go on together */
		go_on_soon(world, node, 0);
}

static void services_sync(struct world *world, enum sync_news news, uint32_t node)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (!kinds[i])
			continue;
		if (kinds[i]->sync)
			kinds[i]->sync(world, news, node);
		if (kinds[i]->waits_for_sync && news != SYNC_TURN)
			service_hold(world, (enum corosync_service)i, node, HOLD_SYNC, news == SYNC_BEGINS);
	}
	if (news == SYNC_ENDS)
		go_on_soon(world, node, 0);
}

static void services_primary(struct world *world, uint32_t node, bool quorate)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		if (kinds[i] && kinds[i]->primary)
			kinds[i]->primary(world, node, quorate);
}

static void services_deliver(struct world *world, uint32_t node, const struct message *message)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		if (kinds[i] && kinds[i]->deliver)
			kinds[i]->deliver(world, node, message);
}

static void services_core(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		if (kinds[i] && kinds[i]->core)
			kinds[i]->core(world, node);
}

static void services_reach(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t i = 0; i < SERVICE_COUNT && node_of(world, node)->up; i++)
			if (kinds[i] && kinds[i]->reach)
				kinds[i]->reach(world, node);
}

/* ---- clients that stand for connections dispatch nothing ---- */

static void services_told(struct world *world, uint32_t client, const struct vq_notification *notification)
{
	(void)world;
	(void)client;
	(void)notification;
}

static void services_woken(struct world *world, uint32_t client)
{
	(void)world;
	(void)client;
}

const struct participant corosync_services = {
	.place = PLACE_COROSYNC_SERVICES,
	.join = services_join,
	.free = free,
	.rests = services_rest,
	.hash = services_hash,
	.hear = services_hear,
	.event = services_event,
	.is_stale = is_stale,
	.owns = services_own,
	.told = services_told,
	.woken = services_woken,
	.input = services_input,
	.sync = services_sync,
	.primary = services_primary,
	.deliver = services_deliver,
	.core = services_core,
	.reach = services_reach,
	.totem = cmap_totem,
	.notify = votequorum_notify,
	.answer = votequorum_answer,
};
