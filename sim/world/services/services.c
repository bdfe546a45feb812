/* The IPC connections of real programs to corosync's services, on all nodes. */
#include "sim/world/services/services.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/conf_files.h"
#include "sim/world/services/access.h"
#include "sim/world/services/wire.h"

static const struct service_kind *const kinds[SERVICE_COUNT] = {
	[SERVICE_CMAP] = &service_cmap,
	[SERVICE_CFG] = &service_cfg,
	[SERVICE_CPG] = &service_cpg,
	[SERVICE_QUORUM] = &service_quorum,
	[SERVICE_VOTEQUORUM] = &service_votequorum,
};

struct services_layout { /* offsets in the world's block */
	size_t connections_at;
	size_t clients_at; /* per scenario client: its connection */
	size_t used_at;    /* high-water mark of connection numbers */
	size_t sent_at;    /* per node: struct ring_position */
	size_t access_at;  /* per node: struct node_access */
	size_t faults_at, faults_bytes;
	size_t state_at[SERVICE_COUNT], state_bytes[SERVICE_COUNT]; /* per node */
};

#define DETAIL_RESUME 0u     /* event detail: serve the connections that are waiting */
#define DETAIL_RELEASE 0xffu /* the delay of connection `c` ends */
#define DETAIL_SERVICE 1u    /* plus the service number: service_event() */

#define HOT_RETRY_DELAY_NS (100 * SCENARIO_MS)
#define ACCEPT_RETRY_MAX_NS (10 * SCENARIO_MS)
#define CHANNEL_BYTES (1u << 20)

struct queued_request { /* in the pool */
	uint32_t next;
	uint32_t size;
	/* followed by `size` bytes */
};

static const struct services_layout *layout_of(const struct world *world)
{
	return participant_own(world, &corosync_services);
}

static uint32_t *used(const struct world *world)
{
	return (uint32_t *)(void *)(world->block + layout_of(world)->used_at);
}

struct connection *connection_of(const struct world *world, uint32_t connection)
{
	ALWAYS(connection < CONNECTIONS_MAX);
	return (struct connection *)(void *)(world->block + layout_of(world)->connections_at) + connection;
}

static uint32_t *client_slot(const struct world *world, uint32_t client)
{
	return (uint32_t *)(void *)(world->block + layout_of(world)->clients_at) + client;
}

struct ring_position { /* of the last ring message that a local client caused */
	uint64_t sent_ns;
	uint32_t generation;  /* of the ring */
	uint32_t number;      /* of the message in the ring's order */
	uint32_t connections; /* how many the node has had */
	uint32_t is_in_sync;
	uint32_t pid; /* of that client; 0: unknown */
	uint32_t reserved;
};

static struct ring_position *last_sent(const struct world *world, uint32_t node)
{
	return (struct ring_position *)(void *)(world->block + layout_of(world)->sent_at) + node;
}

void connection_bind_client(struct world *world, uint32_t connection, uint32_t client)
{
	connection_of(world, connection)->client = client;
	*client_slot(world, client) = connection;
}

uint32_t connection_of_client(const struct world *world, uint32_t client)
{
	return *client_slot(world, client);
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

/* ---- waiting connections ---- */

static bool connection_waits(const struct connection *connection, uint32_t node)
{
	return connection->node == node && (connection->phase == CONNECTION_PENDING || connection->queue_first);
}

static bool any_waiting(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < *used(world); i++)
		if (connection_waits(connection_of(world, i), node))
			return true;
	return false;
}

/* Waiting connections are served in a separate event, because serving them may move the block. */
static void schedule_resume(struct world *world, uint32_t node, uint64_t after_ns)
{
	if (any_waiting(world, node))
		participant_event(world, &corosync_services, state_of(world)->now_ns + after_ns, false,
				  (struct event){.a = node, .b = node_of(world, node)->boots});
}

/* Postpones the answer to a program that retries without a pause, so that time passes. Steps do not wait for it. */
static bool delay_hot_retry(struct world *world, uint32_t number)
{
	const uint32_t node = connection_of(world, number)->node;

	if (!injected_error_is_retried_hot(world, number) && !access_is_retried_hot(world, number))
		return false;
	world_reserve(world, 1, 0);
	participant_event(world, &corosync_services, state_of(world)->now_ns + HOT_RETRY_DELAY_NS, true,
			  (struct event){.a = node, .b = node_of(world, node)->boots});
	return true;
}

/* Steps do not wait for the end of a delay: they are meant to fall into it. */
static void begin_delay(struct world *world, uint32_t number, struct request_event request)
{
	const uint64_t delay_ns = injected_delay_ns(world, number, request),
		       release_ns = state_of(world)->now_ns + delay_ns;
	const uint32_t node = connection_of(world, number)->node;

	if (!delay_ns)
		return;
	connection_of(world, number)->release_ns = release_ns;
	world_reserve(world, 1, 0);
	participant_event(
		world, &corosync_services, release_ns, true,
		(struct event){.a = node, .b = node_of(world, node)->boots, .c = number, .detail = DETAIL_RELEASE});
}

static void end_delay(struct world *world, uint32_t number)
{
	struct connection *connection = connection_of(world, number);

	if (!connection->release_ns)
		return;
	connection->release_ns = 0;
	connection_observe_request(
		world, number, &(struct request_event){REQUEST_RELEASED, .library = connection_library(connection)});
}

/* ---- state and events of services ---- */

void *injected_errors_state(const struct world *world)
{
	return world->block + layout_of(world)->faults_at;
}

struct node_access *access_of(const struct world *world, uint32_t node)
{
	return (struct node_access *)(void *)(world->block + layout_of(world)->access_at) + node;
}

void *service_node_state(const struct world *world, enum corosync_service service, uint32_t node)
{
	return world->block + layout_of(world)->state_at[service] + node * layout_of(world)->state_bytes[service];
}

void service_event(struct world *world, enum corosync_service service, uint32_t node, uint64_t time_ns, bool timer,
		   uint32_t code)
{
	participant_event(world, &corosync_services, time_ns, timer,
			  (struct event){.a = node,
					 .b = node_of(world, node)->boots,
					 .c = code,
					 .detail = (uint16_t)(DETAIL_SERVICE + service)});
}

/* ---- responses and events ---- */

static void send_output(struct world *world, enum outgoing_kind kind, uint32_t connection, const void *bytes,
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

void connection_respond(struct world *world, uint32_t connection, const void *bytes, size_t size)
{
	connection_counts(world, connection)->responses++;
	send_output(world, OUT_REPLY, connection, bytes, size);
	if (connection_of(world, connection)->response_pending)
		schedule_resume(world, connection_of(world, connection)->node, 0);
	connection_of(world, connection)->response_pending = 0;
}

void connection_respond_status(struct world *world, uint32_t connection, uint32_t id, int error)
{
	unsigned char response[WIRE_RESPONSE_SIZE] = {0};

	wire_set_header(response, id, sizeof response, error);
	connection_respond(world, connection, response, sizeof response);
}

void connection_respond_u32(struct world *world, uint32_t connection, uint32_t id, int error, uint32_t value)
{
	unsigned char bytes[WIRE_RESPONSE_SIZE + 8] = {0};

	wire_set_header(bytes, id, sizeof bytes, error);
	wire_set_u32(bytes, WIRE_RESPONSE_SIZE, value);
	connection_respond(world, connection, bytes, sizeof bytes);
}

void connection_respond_u64(struct world *world, uint32_t connection, uint32_t id, int error, uint64_t value)
{
	unsigned char bytes[WIRE_RESPONSE_SIZE + 8] = {0};

	wire_set_header(bytes, id, sizeof bytes, error);
	wire_set_u64(bytes, WIRE_RESPONSE_SIZE, value);
	connection_respond(world, connection, bytes, sizeof bytes);
}

void connection_drop(struct world *world, uint32_t connection)
{
	connection_of(world, connection)->is_dropped = 1;
	send_output(world, OUT_DROP, connection, NULL, 0);
}

/* corosync does not see a dispatch, so a fault for it strikes at the event that causes one. */
void connection_send_event(struct world *world, uint32_t connection, const void *bytes, size_t size)
{
	const struct step *fault = injected_error_take(world, connection, VERB_DISPATCH);

	connection_counts(world, connection)->events++;
	send_output(world, OUT_EVENT, connection, bytes, size);
	if (!fault)
		return;
	connection_of(world, connection)->dispatch_fault = (uint32_t)(fault - world->scenario->steps) + 1;
	connection_drop(world, connection);
}

void connection_defer_response(struct world *world, uint32_t connection)
{
	connection_of(world, connection)->response_pending = 1;
}

/* ---- the request queue ---- */

static size_t request_size(const struct queued_request *request)
{
	return sizeof *request + request->size;
}

/* A copy followed by REQUEST_PADDING zero bytes. The caller frees it. */
static struct queued_request *copy_request(const void *bytes, size_t size)
{
	struct queued_request *copy = allocate(1, sizeof *copy + size + REQUEST_PADDING);

	copy->size = (uint32_t)size;
	if (size)
		memcpy(copy + 1, bytes, size);
	return copy;
}

static void enqueue_request(struct world *world, uint32_t number, const struct queued_request *request)
{
	struct connection *connection;
	uint32_t reference;

	world_reserve(world, 0, 2 * request_size(request) + 64);
	reference = pool_take(world, request_size(request));
	memcpy(pool_at(world, reference), request, request_size(request));
	connection = connection_of(world, number);
	if (connection->queue_last)
		((struct queued_request *)pool_at(world, connection->queue_last))->next = reference;
	else
		connection->queue_first = reference;
	connection->queue_last = reference;
	connection->queued_bytes += request->size;
	if (connection->queued_bytes > CHANNEL_BYTES && node_of(world, connection->node)->paused &&
	    connection->service == SERVICE_CPG && !connection->held)
		service_hold(world, SERVICE_CPG, connection->node, HOLD_UNREAD, true);
}

static struct queued_request *dequeue_request(struct world *world, struct connection *connection)
{
	uint32_t reference = connection->queue_first;
	const struct queued_request *request = pool_at(world, reference);
	struct queued_request *copy = copy_request(request + 1, request->size);

	connection->queue_first = request->next;
	connection->queued_bytes -= request->size;
	if (!connection->queue_first)
		connection->queue_last = 0;
	pool_free(world, reference, request_size(copy));
	return copy;
}

static void drop_requests(struct world *world, struct connection *connection)
{
	while (connection->queue_first)
		free(dequeue_request(world, connection));
}

static uint32_t last_pending(const struct world *world, uint32_t node)
{
	return node_of(world, node)->ring == NONE ? 0 : ring_of(world, node_of(world, node)->ring)->pending_last;
}

static void record_sent(struct world *world, uint32_t node, uint32_t pid)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);
	struct ring_position *sent = last_sent(world, node);

	sent->sent_ns = state_of(world)->now_ns;
	sent->generation = ring->generation;
	sent->number = ring->ordered;
	sent->pid = pid;
	for (uint32_t i = ring->pending_first; i; i = message_at(world, i)->next)
		sent->number++;
}

static int refuse_as_busy(struct world *world, uint32_t number, struct request_event request)
{
	request.phase = REQUEST_REFUSED;
	if (*request.function)
		connection_observe_phase(world, number, request);
	return VQ_ERR_TRY_AGAIN;
}

static void serve_request(struct world *world, uint32_t number, const struct queued_request *request)
{
	const struct service_kind *kind = kinds[connection_of(world, number)->service];
	const unsigned char *bytes = (const unsigned char *)(request + 1);
	uint32_t node = connection_of(world, number)->node, last = last_pending(world, node), id = wire_u32(bytes, 0);
	int error;

	connection_counts(world, number)->requests++;
	error = id >= kind->request_count ? VQ_ERR_INVALID_PARAM : injected_error_of_id(world, number, id);
	if (!error && kind->flow_controlled >> id & 1u && last_sent(world, node)->is_in_sync)
		error = refuse_as_busy(world, number, request_of_id(connection_of(world, number), id));
	injected_throttle_begin(world, number);
	world_reserve_call(world);
	if (error)
		connection_respond_status(world, number, 0, error);
	else
		kind->request(world, number, bytes, request->size);
	if (last_pending(world, node) != last && !(kind->invisible_requests >> id & 1u))
		record_sent(world, node, connection_counts(world, number)->pid);
}

/* Whether the node's daemon is reading its sockets. */
static bool is_responsive(const struct world *world, uint32_t node)
{
	return !node_of(world, node)->paused && !node_of(world, node)->aborted;
}

static bool may_serve(const struct world *world, const struct connection *connection)
{
	return connection->phase == CONNECTION_OPEN && !connection->response_pending && !connection->held &&
	       !connection->release_ns && is_responsive(world, connection->node);
}

static void serve_waiting(struct world *world, uint32_t number)
{
	while (connection_of(world, number)->queue_first && may_serve(world, connection_of(world, number))) {
		struct queued_request *request = dequeue_request(world, connection_of(world, number));

		serve_request(world, number, request);
		free(request);
	}
}

static void receive_request(struct world *world, const struct incoming *input)
{
	const struct connection *connection = connection_of(world, input->connection);
	struct queued_request *request;

	if (connection->phase == CONNECTION_FREE)
		return;
	request = copy_request(input->data, input->size);
	if (connection->program_plus_one)
		begin_delay(world, input->connection,
			    request_of_bytes(connection, (const unsigned char *)(request + 1)));
	connection = connection_of(world, input->connection); /* the block may have moved */
	if (!connection->queue_first && may_serve(world, connection) && !delay_hot_retry(world, input->connection))
		serve_request(world, input->connection, request);
	else
		enqueue_request(world, input->connection, request);
	free(request);
}

/* ---- opening and closing ---- */

static void free_connection(struct world *world, uint32_t number, enum client_phase client_phase)
{
	struct connection *connection = connection_of(world, number);

	end_delay(world, number);
	counts_end(world, number);
	connection->phase = CONNECTION_FREE;
	if (connection->client != NONE)
		client_of(world, connection->client)->phase = client_phase;
}

/* votequorum needs a client for each connection that it accepts. Otherwise only the scenario's programs get one. */
static bool needs_client(const struct world *world, const struct connection *connection)
{
	const struct node_state *node = node_of(world, connection->node);

	if (!node->up || (connection->service != SERVICE_VOTEQUORUM && connection->service != SERVICE_QUORUM))
		return false;
	return connection->program_plus_one || (connection->service == SERVICE_VOTEQUORUM && node->serves);
}

/* Returns 0, or the errno with which to refuse the connection. */
static int open_service_connection(struct world *world, uint32_t number)
{
	const struct connection *connection = connection_of(world, number);
	const struct service_kind *kind = kinds[connection->service];
	const struct step *fault;
	int error;

	if (!node_of(world, connection->node)->up)
		return ECONNREFUSED;
	connection_observe_call(world, number, VERB_INITIALIZE, NULL);
	if (!node_of(world, connection->node)->serves) {
		connection_observe_result(
			world, number, VERB_INITIALIZE,
			refuse_as_busy(world, number, request_of_call(connection, VERB_INITIALIZE)));
		return EAGAIN;
	}
	if (!access_check(world, number)) {
		connection_observe_result(world, number, VERB_INITIALIZE, VQ_ERR_ACCESS);
		return EACCES;
	}
	fault = injected_error_take(world, number, VERB_INITIALIZE);
	if (fault) {
		injected_error_observe(world, number, VERB_INITIALIZE, fault);
		connection_observe_result(world, number, VERB_INITIALIZE, fault->fault_error);
		return fault_errno(fault->fault_error);
	}
	error = !kind ? ENOTSUP : kind->open ? kind->open(world, number) : 0;
	if (!error)
		connection_observe_result(world, number, VERB_INITIALIZE, VQ_OK);
	return error;
}

static void accept_or_refuse(struct world *world, uint32_t number)
{
	struct connection *connection = connection_of(world, number);
	int error;

	connection->boots = node_of(world, connection->node)->boots;
	connection->phase = CONNECTION_OPEN;
	if (needs_client(world, connection) && !connection_take_client(world, number) &&
	    connection->service == SERVICE_QUORUM)
		observe_node(world, OBSERVE_REMARK, connection->node, 0,
			     "programs have too many libquorum connections on one node: the further ones are not "
			     "checked, and get no faults");
	error = open_service_connection(world, number);
	connection = connection_of(world, number);
	if (error)
		free_connection(world, number, CLIENT_FINALIZED);
	world_put(world, &(struct outgoing){.kind = OUT_ACCEPT,
					    .node = connection->node,
					    .service = (enum corosync_service)connection->service,
					    .connection = number,
					    .error = (uint32_t)error});
	if (error)
		return;
	connection_observe_phase(world, number, (struct request_event){.phase = REQUEST_CONNECTED});
	stats_connection(world, number, true);
}

/*
 * On a real node, starting a program takes longer than a token rotation, so earlier clients' requests have been
 * delivered by the time it connects. Here programs start in zero time, so a new connection waits for that instead.
 * The sender itself needs no start, so it can connect to cpg again while its own leave is still on the ring.
 */
static bool has_undelivered_requests(const struct world *world, uint32_t number)
{
	const uint32_t index = connection_of(world, number)->node;
	const struct node_state *node = node_of(world, index);
	const struct ring_position *sent = last_sent(world, index);
	const struct ring_state *ring;

	if (!node->up || (connection_of(world, number)->service == SERVICE_CPG && sent->pid &&
			  sent->pid == connection_counts(world, number)->pid))
		return false;
	ring = ring_of(world, node->ring);
	return sent->generation == ring->generation && node->barriers == ring->member_count &&
	       node->delivered < sent->number;
}

/* Returns false if the connection has to wait for the ring. The caller must then call retry_accepts(). */
static bool accept_when_ready(struct world *world, uint32_t number)
{
	if (connection_of(world, number)->release_ns)
		return true;
	if (has_undelivered_requests(world, number))
		return false;
	accept_or_refuse(world, number);
	return true;
}

/* One event retries all connections of the node. A ring can stand still for seconds, so the interval grows. */
static void retry_accepts(struct world *world, uint32_t node)
{
	const uint64_t waited_ns = state_of(world)->now_ns - last_sent(world, node)->sent_ns;

	schedule_resume(
		world, node,
		later_of(world->scenario->network.latency_ns + 1, sooner(waited_ns / 16, ACCEPT_RETRY_MAX_NS)));
}

static void connect_program(struct world *world, const struct incoming *input)
{
	uint32_t number = input->connection;

	if (number >= *used(world))
		*used(world) = number + 1;
	*connection_of(world, number) =
		(struct connection){.node = input->node,
				    .client = NONE,
				    .program_plus_one = input->is_of_program ? input->program + 1 : 0,
				    .process = (uint8_t)(input->is_of_program ? input->is_of_program - 1 : 0),
				    .phase = CONNECTION_PENDING,
				    .service = (uint8_t)input->service};
	counts_begin(world, number, ++last_sent(world, input->node)->connections, input->data, input->size);
	if (input->is_of_program && kinds[input->service] && node_of(world, input->node)->up)
		begin_delay(world, number, request_of_call(connection_of(world, number), VERB_INITIALIZE));
	world_reserve_call(world);
	if (is_responsive(world, input->node) && !delay_hot_retry(world, number) && !accept_when_ready(world, number))
		retry_accepts(world, input->node);
}

static void observe_failed_dispatch(struct world *world, uint32_t number)
{
	const uint32_t step = connection_of(world, number)->dispatch_fault - 1;

	connection_observe_call(world, number, VERB_DISPATCH, NULL);
	injected_error_observe(world, number, VERB_DISPATCH, &world->scenario->steps[step]);
	connection_observe_result(world, number, VERB_DISPATCH, VQ_ERR_LIBRARY);
}

/* The daemon cannot tell a client's exit from a call of finalize. */
static void end_connection(struct world *world, uint32_t number)
{
	struct connection *connection = connection_of(world, number);
	const struct service_kind *kind = kinds[connection->service];

	if (connection->phase == CONNECTION_FREE)
		return;
	drop_requests(world, connection);
	world_reserve_call(world);
	if (connection_of(world, number)->phase == CONNECTION_OPEN) {
		if (connection_of(world, number)->dispatch_fault)
			observe_failed_dispatch(world, number);
		connection_observe_call(world, number, VERB_FINALIZE, NULL);
		if (kind->close)
			kind->close(world, number);
		connection_observe_result(world, number, VERB_FINALIZE, VQ_OK);
		connection_observe_phase(world, number, (struct request_event){.phase = REQUEST_CLOSED});
		stats_connection(world, number, false);
	}
	free_connection(world, number, CLIENT_FINALIZED);
}

static void observe_read(struct world *world, uint32_t number, uint32_t count)
{
	const uint32_t read = connection_of(world, number)->events_read += count;

	connection_observe(world, number, (struct observation){.kind = OBSERVE_READ, .count = count});
	connection_observe_phase(
		world, number,
		(struct request_event){REQUEST_READ, .count = connection_counts(world, number)->events - read});
}

static void services_input(struct world *world, const struct incoming *input)
{
	switch (input->kind) {
	case IN_CONNECT:
		connect_program(world, input);
		break;
	case IN_REQUEST:
		receive_request(world, input);
		break;
	case IN_CLOSE:
		end_connection(world, input->connection);
		break;
	case IN_CONF:
		conf_files_input(world, input);
		break;
	case IN_UIDGID:
		access_input(world, input);
		break;
	case IN_READ:
		if (connection_of(world, input->connection)->phase == CONNECTION_OPEN)
			observe_read(world, input->connection, input->read_count);
		break;
	default:
		break;
	}
}

/* ---- a participant of the run ---- */

static size_t services_join(struct world *world, size_t at, void **own)
{
	struct services_layout *layout;

	if (!scenario_serves_programs(world->scenario))
		return at;
	layout = allocate(1, sizeof *layout);
	layout->connections_at = at;
	at += CONNECTIONS_MAX * sizeof(struct connection);
	layout->clients_at = at;
	at += world->client_count * sizeof(uint32_t);
	layout->used_at = at;
	at += 2 * sizeof(uint32_t);
	layout->sent_at = at = (at + 7) & ~(size_t)7;
	at += world->node_count * sizeof(struct ring_position);
	layout->access_at = at;
	at += world->node_count * sizeof(struct node_access);
	layout->faults_at = at;
	layout->faults_bytes = injected_errors_size(world->scenario);
	at += layout->faults_bytes;
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (!kinds[i] || !kinds[i]->node_bytes)
			continue;
		layout->state_at[i] = at = (at + 7) & ~(size_t)7;
		layout->state_bytes[i] = (kinds[i]->node_bytes(world) + 7) & ~(size_t)7;
		at += world->node_count * layout->state_bytes[i];
	}
	*own = layout;
	return (at + 63) & ~(size_t)63;
}

static void services_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, connection_of(world, 0), *used(world) * sizeof(struct connection));
	XXH3_128bits_update(hash, client_slot(world, 0), world->client_count * sizeof(uint32_t));
	XXH3_128bits_update(hash, last_sent(world, 0), world->node_count * sizeof(struct ring_position));
	XXH3_128bits_update(hash, access_of(world, 0), world->node_count * sizeof(struct node_access));
	XXH3_128bits_update(hash, injected_errors_state(world), layout_of(world)->faults_bytes);
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		XXH3_128bits_update(hash, service_node_state(world, (enum corosync_service)i, 0),
				    world->node_count * layout_of(world)->state_bytes[i]);
}

static void resume(struct world *world, uint32_t node)
{
	bool must_retry = false;

	for (uint32_t i = 0; i < *used(world); i++) {
		if (!connection_waits(connection_of(world, i), node) || !is_responsive(world, node))
			continue;
		world_reserve_call(world);
		if (connection_of(world, i)->phase == CONNECTION_PENDING && !accept_when_ready(world, i))
			must_retry = true;
		serve_waiting(world, i);
	}
	if (must_retry)
		retry_accepts(world, node);
}

static bool is_stale(const struct world *world, struct event event)
{
	return !node_of(world, event.a)->up || node_of(world, event.a)->boots != event.b ||
	       ((event.detail & 0xffu) == DETAIL_RESUME && !any_waiting(world, event.a));
}

static void services_event(struct world *world, struct event event)
{
	uint32_t detail = event.detail & 0xffu;

	if (is_stale(world, event))
		return;
	world_reserve_call(world);
	if (detail == DETAIL_RELEASE && connection_of(world, event.c)->release_ns <= state_of(world)->now_ns)
		end_delay(world, event.c);
	if (detail == DETAIL_RESUME || detail == DETAIL_RELEASE)
		resume(world, event.a);
	else
		kinds[detail - DETAIL_SERVICE]->event(world, event.a, event.c);
}

static void end_all(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < *used(world); i++) {
		struct connection *connection = connection_of(world, i);

		if (connection->phase == CONNECTION_FREE || connection->node != node)
			continue;
		drop_requests(world, connection);
		free_connection(world, i, CLIENT_GONE);
	}
}

static void end_pause(struct world *world, uint32_t node)
{
	service_hold(world, SERVICE_CPG, node, HOLD_UNREAD, false);
	schedule_resume(world, node, 0);
}

static void services_node_event(struct world *world, enum node_news change, uint32_t node)
{
	for (uint32_t i = 0; i < SERVICE_COUNT; i++)
		if (kinds[i] && kinds[i]->node_event)
			kinds[i]->node_event(world, change, node);
	if (change == NODE_DIES || change == NODE_LOSES_POWER)
		end_all(world, node);
	else if (change == NODE_BOOTS)
		access_read_files(world, node);
	else if (change == NODE_RESUMES)
		end_pause(world, node);
}

static bool services_own(const struct world *world, uint32_t client)
{
	return world->scenario->clients[client].real;
}

void service_hold(struct world *world, enum corosync_service service, uint32_t node, enum hold reason, bool held)
{
	uint32_t reasons = held ? reason : 0;

	EACH_CONNECTION(i, world, service, node) {
		struct connection *connection = connection_of(world, i);

		connection->held = (uint8_t)(held ? connection->held | reason : connection->held & ~(uint32_t)reason);
		reasons |= connection->held;
	}
	world_put(world, &(struct outgoing){.kind = OUT_HOLD,
					    .node = node,
					    .service = service,
					    .connection = NONE,
					    .is_held = reasons != 0});
	if (!reasons && reason == HOLD_FULL) /* after a sync, services_sync() resumes all services together */
		schedule_resume(world, node, 0);
}

static void services_sync(struct world *world, enum sync_news change, uint32_t node)
{
	last_sent(world, node)->is_in_sync = change != SYNC_ENDS;
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (!kinds[i])
			continue;
		if (kinds[i]->sync)
			kinds[i]->sync(world, change, node);
		if (kinds[i]->waits_for_sync && change != SYNC_TURN)
			service_hold(world, (enum corosync_service)i, node, HOLD_SYNC, change == SYNC_BEGINS);
	}
	if (change == SYNC_ENDS)
		schedule_resume(world, node, 0);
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
		if (kinds[i] && kinds[i]->core_changed)
			kinds[i]->core_changed(world, node);
}

static void services_reach(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t i = 0; i < SERVICE_COUNT && node_of(world, node)->up; i++)
			if (kinds[i] && kinds[i]->reach_changed)
				kinds[i]->reach_changed(world, node);
}

/* ---- the scenario clients that represent connections have no callbacks ---- */

static void ignore_callback(struct world *, uint32_t, const struct vq_notification *)
{
}

static void ignore_wakeup(struct world *, uint32_t)
{
}

const struct participant corosync_services = {
	.place = PLACE_COROSYNC_SERVICES,
	.join = services_join,
	.free = free,
	.hash = services_hash,
	.hear = services_node_event,
	.step = injected_errors_arm,
	.event = services_event,
	.is_stale = is_stale,
	.owns = services_own,
	.told = ignore_callback,
	.woken = ignore_wakeup,
	.input = services_input,
	.sync = services_sync,
	.primary = services_primary,
	.deliver = services_deliver,
	.core = services_core,
	.reach = services_reach,
	.totem = cmap_totem,
	.notify = votequorum_notify,
	.answer = votequorum_deferred_reply,
};
