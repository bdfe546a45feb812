/*
 * The connections of programs to real daemons. Observers see their calls and events as those of a simulated connection
 * (sim/world/services/connection_clients.c). A fault with `delay` holds the caller before it sends its request.
 */
#include <errno.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/program_event.h"
#include "sim/world/real/tapped_call.h"
#include "sim/world/services/cpg_requests.h"
#include "sim/world/services/services.h"
#include "sim/world/services/wire.h"

struct real_connection {
	struct connection base;
	uint64_t hidden_events; /* a bit for each of the oldest unread events that observers have not seen */
	uint32_t serial, request_id;
	int32_t unread; /* with --preempt, a read can be reported before its event */
	uint16_t has_joined;
	uint16_t is_ending; /* its daemon is stopping, so its end is not the program's decision */
};

struct real_connections { /* followed by struct armed_faults */
	uint64_t used;
	struct real_connection list[CONNECTIONS_MAX];
};

static struct real_connections *tapped_of(const struct world *world)
{
	return (void *)(world->block + *(const size_t *)participant_own(world, &tapped_connections));
}

static struct armed_faults *delays_of(const struct world *world)
{
	return (void *)(tapped_of(world) + 1);
}

#define EACH_TAPPED(each, world)                                       \
	for (struct real_connection * (each) = tapped_of(world)->list; \
	     (each) < tapped_of(world)->list + tapped_of(world)->used; (each)++)

/* A free entry has the serial 0. */
static struct real_connection *find_tapped(const struct world *world, uint32_t serial)
{
	EACH_TAPPED(each, world)
		if (each->serial == serial)
			return each;
	return NULL;
}

/* ---- observations ---- */

static void observe_as_client(struct world *world, const struct real_connection *connection, struct observation seen)
{
	seen.node = connection->base.node;
	seen.process = connection->base.process;
	seen.client = connection->base.client;
	seen.program_plus_one = connection->base.program_plus_one;
	if (seen.client != NONE)
		observe(world, &seen);
}

static void observe_whole_call(struct world *world, const struct real_connection *connection, enum verb verb,
			       int error)
{
	observe_as_client(world, connection, (struct observation){.kind = OBSERVE_CALL, .verb = verb});
	observe_as_client(world, connection,
			  (struct observation){.kind = OBSERVE_REPLY, .verb = verb, .number = (uint64_t)error});
}

static void observe_phase(struct world *world, const struct real_connection *connection, enum request_phase phase,
			  struct request_event request)
{
	request.phase = phase;
	request.library = connection_library(&connection->base);
	request.connection = connection->serial;
	if (phase < REQUEST_CONNECTED || request.library >= CLIENT_LIBRARY_COUNT)
		observe(world, &(struct observation){.kind = OBSERVE_REQUEST,
						     .node = connection->base.node,
						     .client = NONE,
						     .context = connection->base.program_plus_one - 1,
						     .process = connection->base.process,
						     .data = &request});
}

static void set_joined(struct world *world, struct real_connection *connection, bool has_joined)
{
	if (connection->has_joined != has_joined)
		observe_phase(world, connection, has_joined ? REQUEST_JOINED : REQUEST_LEFT,
			      (struct request_event){0});
	connection->has_joined = has_joined;
}

/* ---- delays ---- */

static void release_caller(struct world *world, uint32_t node, uint32_t serial)
{
	world_put(world, &(struct outgoing){.kind = OUT_RELEASE, .node = node, .connection = serial});
}

static void delay_if_due(struct world *world, struct real_connection *connection, struct request_event request)
{
	const struct step *fault;

	if (*request.function)
		observe_phase(world, connection, REQUEST_SENT, request);
	if (connection->base.release_ns) /* it waits behind the request of another thread */
		return;
	request.phase = REQUEST_DELAYED;
	fault = armed_faults_take(world, delays_of(world), &connection->base, &request);
	if (!fault)
		return;
	observe_phase(world, connection, REQUEST_DELAYED, request);
	connection->base.release_ns = state_of(world)->now_ns + fault->fault_delay_ns;
	participant_event(world, &tapped_connections, connection->base.release_ns, true,
			  (struct event){.c = connection->serial});
}

static void finish_delay(struct world *world, struct real_connection *connection)
{
	if (!connection->base.release_ns)
		return;
	connection->base.release_ns = 0;
	observe_phase(world, connection, REQUEST_RELEASED, (struct request_event){0});
	release_caller(world, connection->base.node, connection->serial);
}

/* ---- opening and closing ---- */

static struct real_connection *add_tapped(const struct world *world, const struct incoming *input)
{
	struct real_connections *all = tapped_of(world);
	struct real_connection *connection = find_tapped(world, 0);

	if (!connection && all->used < CONNECTIONS_MAX)
		connection = &all->list[all->used++];
	if (connection)
		*connection = (struct real_connection){.base = {.node = input->node,
								.client = NONE,
								.program_plus_one = input->program + 1,
								.phase = CONNECTION_PENDING,
								.service = (uint8_t)input->service},
						       .serial = input->connection};
	return connection;
}

static void remove_tapped(struct world *world, struct real_connection *connection)
{
	finish_delay(world, connection);
	*connection = (struct real_connection){.base = {.node = NONE, .client = NONE}};
}

static bool is_client_taken(const struct world *world, uint32_t client)
{
	EACH_TAPPED(each, world)
		if (each->base.client == client)
			return true;
	return false;
}

static uint32_t find_free_client(const struct world *world, const struct connection *connection)
{
	for (uint32_t i = 0; i < world->client_count; i++) {
		const struct scenario_client *client = &world->scenario->clients[i];

		if (client->real && client->node == connection->node &&
		    client->library == connection_library(connection) && !is_client_taken(world, i))
			return i;
	}
	return NONE;
}

static void finish_connecting(struct world *world, struct real_connection *connection, uint32_t number)
{
	const struct request_event request = request_of_call(&connection->base, VERB_INITIALIZE);

	if (number != ECONNREFUSED) /* else the daemon is not listening, as if it were down */
		connection->base.client = find_free_client(world, &connection->base);
	connection->base.phase = CONNECTION_OPEN;
	observe_whole_call(world, connection, VERB_INITIALIZE, error_of_errno(number));
	if (!number || number == EAGAIN)
		observe_phase(world, connection, number ? REQUEST_REFUSED : REQUEST_CONNECTED, request);
	if (number)
		remove_tapped(world, connection);
}

static void close_tapped(struct world *world, struct real_connection *connection)
{
	if (connection->is_ending || connection->base.phase != CONNECTION_OPEN)
		return;
	set_joined(world, connection, false);
	observe_whole_call(world, connection, VERB_FINALIZE, VQ_OK);
	observe_phase(world, connection, REQUEST_CLOSED, (struct request_event){0});
	remove_tapped(world, connection);
}

/* ---- messages ---- */

static bool is_decoded(enum verb call)
{
	return call != VERB_NONE && !verb_is_of_extra_info(call);
}

static void follow_request(struct world *world, struct real_connection *connection, const unsigned char *bytes)
{
	const struct request_event sent = request_of_id(&connection->base, wire_u32(bytes, 0));
	struct vq_request request = {0};

	connection->request_id = wire_u32(bytes, 0);
	delay_if_due(world, connection, sent);
	if (!is_decoded(sent.call))
		return;
	if (sent.library == LIBRARY_VOTEQUORUM)
		votequorum_decode_request(bytes, &request);
	else if (sent.call == VERB_TRACKSTART)
		request = (struct vq_request){.op = VQ_OP_TRACKSTART, .flags = wire_u32(bytes, WIRE_REQUEST_SIZE)};
	observe_as_client(world, connection,
			  (struct observation){
				  .kind = OBSERVE_CALL, .verb = sent.call, .request = request.op ? &request : NULL});
}

static void follow_response(struct world *world, struct real_connection *connection, int error,
			    const unsigned char *bytes)
{
	const uint32_t id = connection->request_id;
	const struct request_event sent = request_of_id(&connection->base, id);
	const bool is_query = sent.call == VERB_GETINFO || sent.call == VERB_GETQUORATE;
	struct vq_reply reply = {.error = error};

	if (error == VQ_OK && sent.call == VERB_GETINFO)
		votequorum_decode_info(bytes, &reply.info);
	if (error == VQ_OK && sent.call == VERB_GETQUORATE && wire_u32(bytes, WIRE_RESPONSE_SIZE))
		reply.info.flags = VQ_INFO_QUORATE;
	if (error == VQ_OK && sent.library == LIBRARY_CPG && (id == JOIN || id == LEAVE) && !connection->is_ending)
		set_joined(world, connection, id == JOIN);
	if (error == VQ_ERR_TRY_AGAIN && *sent.function)
		observe_phase(world, connection, REQUEST_REFUSED, sent);
	if (is_decoded(sent.call))
		observe_as_client(world, connection,
				  (struct observation){.kind = OBSERVE_REPLY,
						       .verb = sent.call,
						       .number = (uint64_t)error,
						       .reply = is_query ? &reply : NULL});
}

static void observe_one_read(struct world *world, struct real_connection *connection)
{
	if (!(connection->hidden_events & 1))
		observe_as_client(world, connection, (struct observation){.kind = OBSERVE_READ, .count = 1});
	connection->hidden_events >>= 1;
	if (connection->base.service == SERVICE_CPG)
		observe_phase(
			world, connection, REQUEST_READ,
			(struct request_event){.count = connection->unread > 0 ? (uint32_t)connection->unread : 0});
}

static void follow_event(struct world *world, struct real_connection *connection, const unsigned char *bytes)
{
	struct vq_entry entries[DECODED_ENTRIES_MAX] = {0};
	struct vq_notification event = {0};
	struct observation seen = {.kind = OBSERVE_QUEUED, .notification = &event};
	struct request_event confchg = {0};

	if (connection->base.service == SERVICE_VOTEQUORUM)
		event = votequorum_decode_event(bytes, entries);
	else if (connection->base.service == SERVICE_QUORUM)
		event = quorum_decode_event(bytes, entries, &seen.model);
	else if (connection->base.service == SERVICE_CPG && cpg_decode_confchg(world, bytes, &confchg))
		observe_phase(world, connection, REQUEST_CONFCHG, confchg);
	if (event.kind) {
		observe_as_client(world, connection, seen);
		seen.kind = OBSERVE_CALLBACK;
		observe_as_client(world, connection, seen);
	} else if (connection->unread < 64) {
		connection->hidden_events |= UINT64_C(1) << (connection->unread > 0 ? connection->unread : 0);
	}
	if (connection->unread++ < 0)
		observe_one_read(world, connection);
}

static void follow_action(struct world *world, struct real_connection *connection, const struct incoming *input)
{
	unsigned char bytes[TAPPED_BYTES_MAX + REQUEST_PADDING] = {0};

	if (input->size)
		memcpy(bytes, input->data, input->size < TAPPED_BYTES_MAX ? input->size : TAPPED_BYTES_MAX);
	switch (input->tapped_action) {
	case TAPPED_CONNECTS:
		connection->base.process = (uint8_t)(wire_u32(bytes, 0) % INSTANCE_PROCESSES);
		delay_if_due(world, connection, request_of_call(&connection->base, VERB_INITIALIZE));
		break;
	case TAPPED_CONNECTED:
		finish_connecting(world, connection, wire_u32(bytes, 0));
		break;
	case TAPPED_REQUESTS:
		follow_request(world, connection, bytes);
		break;
	case TAPPED_RESPONSE:
		follow_response(world, connection, (int)wire_u32(bytes, 16), bytes);
		break;
	case TAPPED_FAILURE:
		follow_response(world, connection, error_of_errno(wire_u32(bytes, 0)), bytes);
		break;
	case TAPPED_EVENT:
		follow_event(world, connection, bytes);
		break;
	case TAPPED_READ:
		if (connection->unread-- > 0)
			observe_one_read(world, connection);
		break;
	case TAPPED_CLOSED:
		close_tapped(world, connection);
		break;
	default:
		break;
	}
}

/* ---- a participant of the run ---- */

static void tapped_input(struct world *world, const struct incoming *input)
{
	struct real_connection *connection;

	if (input->kind != IN_TAPPED || !input->connection)
		return;
	world_reserve(world, 1, 0);
	connection = find_tapped(world, input->connection);
	/* The daemon may start between these two reports. */
	if (!connection && input->tapped_action <= TAPPED_CONNECTED && node_of(world, input->node)->up)
		connection = add_tapped(world, input);
	if (connection)
		follow_action(world, connection, input);
	else if (input->tapped_action == TAPPED_CONNECTS)
		observe_phase(world,
			      &(struct real_connection){
				      .base = {.node = input->node, .program_plus_one = input->program + 1}},
			      REQUEST_UNSERVED, (struct request_event){0});
	if (tapped_action_waits(input->tapped_action) && !(connection && connection->base.release_ns))
		release_caller(world, input->node, input->connection);
}

static size_t tapped_join(struct world *world, size_t at, void **own)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (program_is_tapped(world->scenario, i)) {
			*own = memcpy(allocate(1, sizeof at), &at, sizeof at);
			return (at + sizeof(struct real_connections) + injected_errors_size(world->scenario) + 63) &
			       ~(size_t)63;
		}
	return at;
}

static void tapped_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, tapped_of(world)->list,
			    (size_t)tapped_of(world)->used * sizeof(struct real_connection));
	XXH3_128bits_update(hash, delays_of(world), injected_errors_size(world->scenario));
}

static void tapped_node_event(struct world *world, enum node_news event, uint32_t node)
{
	EACH_TAPPED(each, world) {
		if (each->base.node != node)
			continue;
		each->is_ending |= event == NODE_STOPS;
		if (event == NODE_DIES || event == NODE_LOSES_POWER)
			remove_tapped(world, each);
	}
}

static void tapped_step(struct world *world, const struct step *step)
{
	armed_faults_add(world, delays_of(world), step);
}

static bool is_delay_stale(const struct world *world, struct event event)
{
	return !find_tapped(world, event.c);
}

static void tapped_event(struct world *world, struct event event)
{
	struct real_connection *connection = find_tapped(world, event.c);

	if (connection)
		finish_delay(world, connection);
}

const struct participant tapped_connections = {
	.place = PLACE_TAPPED_CONNECTIONS,
	.join = tapped_join,
	.free = free,
	.hash = tapped_hash,
	.hear = tapped_node_event,
	.step = tapped_step,
	.event = tapped_event,
	.is_stale = is_delay_stale,
	.input = tapped_input,
};
