/* Requests to the cpg service, and the state of its connections. */
#include "sim/world/services/cpg.h"

#include "sim/world/totem/ring_traffic.h"
#include "sim/world/services/cpg_memory.h"
#include "sim/world/services/cpg_requests.h"
#include "sim/world/cpg_token.h"
#include "sim/world/services/wire.h"

#define MEMBERS_MAX 384u /* capacity of the membership_get response */
#define MULTICAST_HEADER 40u
#define FRAGMENT_HEADER 56u

/* ---- connections ---- */

struct cpg_connection *cpg_connection_of(const struct world *world, uint32_t connection)
{
	return pool_at(world, connection_of(world, connection)->state);
}

bool cpg_receives_events(const struct world *world, uint32_t connection, const struct cpg_group *group)
{
	const struct cpg_connection *state = cpg_connection_of(world, connection);

	return (state->phase == CPG_JOINED || state->phase == CPG_LEFT) && cpg_compare(&state->group, group) == 0;
}

void cpg_hash_connections(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		EACH_CONNECTION(i, world, SERVICE_CPG, node) {
			const struct cpg_connection *state = cpg_connection_of(world, i);

			XXH3_128bits_update(hash, state, offsetof(struct cpg_connection, iterations));
			cpg_iterations_hash(world, state, hash);
		}
}

/* The newest connection older than `serial`, or NONE. */
static uint32_t connection_before(const struct world *world, uint32_t node, uint32_t serial)
{
	uint32_t found = NONE;

	EACH_CONNECTION(i, world, SERVICE_CPG, node) {
		uint32_t other = cpg_connection_of(world, i)->serial;

		if (other < serial && (found == NONE || other > cpg_connection_of(world, found)->serial))
			found = i;
	}
	return found;
}

static int cpg_open(struct world *world, uint32_t connection)
{
	uint32_t reference = pool_take(world, sizeof(struct cpg_connection)), newest;

	connection_of(world, connection)->state = reference;
	newest = connection_before(world, connection_of(world, connection)->node, NONE);
	cpg_connection_of(world, connection)->serial = cpg_connection_of(world, newest)->serial + 1;
	return 0;
}

/* If it has not left its group, the others get CPG_PROCESS_DOWN, and this returns true. */
static bool end_process(struct world *world, uint32_t connection)
{
	struct cpg_connection *state = cpg_connection_of(world, connection);
	struct cpg_group group = state->group;
	bool is_member = state->phase == CPG_JOINING || state->phase == CPG_JOINED;

	state->phase = CPG_OUT;
	state->wants_ring = 0;
	if (is_member)
		cpg_send_change(world, connection_of(world, connection)->node, state->pid, &group, CPG_PROCESS_DOWN);
	return is_member;
}

static void finalize(struct world *world, uint32_t connection)
{
	if (end_process(world, connection))
		connection_observe_phase(world, connection, (struct request_event){.phase = REQUEST_LEFT});
}

static void free_state(struct world *world, uint32_t connection)
{
	cpg_iterations_free(world, cpg_connection_of(world, connection));
	pool_free(world, connection_of(world, connection)->state, sizeof(struct cpg_connection));
	connection_of(world, connection)->state = 0;
}

/*
 * During a sync, a real daemon announces an exit before the messages that wait for the end of the sync. The others drop
 * these, unless the node has another member of the group (seen on corosync 3.1.7).
 */
static void cpg_close(struct world *world, uint32_t connection)
{
	const bool was_member = cpg_connection_of(world, connection)->phase == CPG_JOINED;

	finalize(world, connection);
	if (was_member)
		ring_overtake_waiting(world, connection_of(world, connection)->node);
	free_state(world, connection);
}

/* A daemon that stops first closes its connections, newest first (seen on corosync 3.1.7). */
static void end_all(struct world *world, uint32_t node)
{
	for (uint32_t i = connection_before(world, node, NONE); i != NONE;
	     i = connection_before(world, node, cpg_connection_of(world, i)->serial))
		(void)end_process(world, i);
}

static void cpg_node_event(struct world *world, enum node_news change, uint32_t node)
{
	if (change == NODE_STOPS)
		end_all(world, node);
	if (change != NODE_DIES && change != NODE_LOSES_POWER)
		return;
	EACH_CONNECTION(i, world, SERVICE_CPG, node)
		free_state(world, i);
}

/* ---- joining and leaving ---- */

static bool has_joined(const struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group)
{
	EACH_CONNECTION(i, world, SERVICE_CPG, node) {
		const struct cpg_connection *other = cpg_connection_of(world, i);

		if (other->phase != CPG_OUT && other->pid == pid && cpg_compare(&other->group, group) == 0)
			return true;
	}
	return false;
}

static int check_join(const struct world *world, uint32_t connection, uint32_t pid, const struct cpg_group *group)
{
	uint32_t node = connection_of(world, connection)->node;
	uint32_t phase = cpg_connection_of(world, connection)->phase;

	if (has_joined(world, node, pid, group))
		return VQ_ERR_EXIST;
	if (cpg_find(world, cpg_first(world, node), node, pid, group))
		return VQ_ERR_TRY_AGAIN; /* its leave has not been delivered yet */
	if (phase == CPG_LEFT)
		return VQ_ERR_BUSY;
	return phase == CPG_OUT ? VQ_OK : VQ_ERR_EXIST;
}

static int join(struct world *world, uint32_t connection, const unsigned char *request)
{
	struct cpg_connection *state = cpg_connection_of(world, connection);
	uint32_t pid = wire_u32(request, 152);
	struct cpg_group group;
	int error = cpg_read_group(&group, request, 16) ? check_join(world, connection, pid, &group)
							: VQ_ERR_INVALID_PARAM;

	if (error != VQ_OK)
		return error;
	state->phase = CPG_JOINING;
	state->pid = pid;
	state->group = group;
	state->wants_ring = wire_u32(request, 160) & 1u;
	cpg_send_change(world, connection_of(world, connection)->node, pid, &group, CPG_JOIN);
	connection_observe_phase(world, connection, (struct request_event){.phase = REQUEST_JOINED});
	return VQ_OK;
}

/*
 * The group is not compared with the one joined. Naming another removes no member, but the connection still counts as
 * having left (seen on corosync 3.1.7).
 */
static int leave(struct world *world, uint32_t connection, const unsigned char *request)
{
	struct cpg_connection *state = cpg_connection_of(world, connection);
	struct cpg_group group;

	if (!cpg_read_group(&group, request, 16))
		return VQ_ERR_INVALID_PARAM;
	if (state->phase == CPG_JOINING)
		return VQ_ERR_BUSY;
	if (state->phase != CPG_JOINED)
		return VQ_ERR_NOT_EXIST;
	state->phase = CPG_LEFT;
	cpg_send_change(world, connection_of(world, connection)->node, wire_u32(request, 152), &group, CPG_LEAVE);
	connection_observe_phase(world, connection, (struct request_event){.phase = REQUEST_LEFT});
	return VQ_OK;
}

/* ---- messages ---- */

static int check_send(const struct world *world, uint32_t connection)
{
	uint32_t phase = cpg_connection_of(world, connection)->phase;

	return phase == CPG_JOINING || phase == CPG_JOINED ? VQ_OK : VQ_ERR_NOT_EXIST;
}

/* Finds the payload, whose length is at `count_at`. Returns false if the request is too short. */
static bool read_payload(struct cpg_fragment *fragment, const unsigned char *request, size_t size, size_t count_at,
			 size_t header)
{
	if (size < header || wire_u32(request, count_at) > size - header)
		return false;
	fragment->bytes = request + header;
	fragment->size = wire_u32(request, count_at);
	return true;
}

static int multicast(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	int error = check_send(world, connection);
	struct cpg_fragment fragment = {0};

	if (!read_payload(&fragment, request, size, 32, MULTICAST_HEADER))
		return VQ_ERR_INVALID_PARAM;
	if (error == VQ_OK)
		cpg_send_message(world, connection, &fragment);
	return error;
}

/* A membership change between its fragments aborts a message. */
static int multicast_fragment(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	struct cpg_fragment fragment = {.total_size = wire_u32(request, 32), .type = wire_u32(request, 48)};
	int error = check_send(world, connection);

	if (fragment.type < 1 || fragment.type > 3 || !read_payload(&fragment, request, size, 40, FRAGMENT_HEADER))
		return VQ_ERR_INVALID_PARAM;
	if (error != VQ_OK)
		return error;
	if (fragment.type == 1)
		cpg_connection_of(world, connection)->changed = 0;
	else if (cpg_connection_of(world, connection)->changed)
		return VQ_ERR_INTERRUPT;
	cpg_send_message(world, connection, &fragment);
	return VQ_OK;
}

static int multicast_memory(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	return size > CPG_MEMORY_HEADER
		       ? multicast(world, connection, request + CPG_MEMORY_HEADER, size - CPG_MEMORY_HEADER)
		       : VQ_ERR_INVALID_PARAM;
}

/* ---- queries and dispatch ---- */

static void respond_members(struct world *world, uint32_t connection, const unsigned char *request)
{
	uint32_t node = connection_of(world, connection)->node, count = 0;
	unsigned char bytes[32 + MEMBERS_MAX * CPG_PROCESS_SIZE] = {0};
	struct cpg_group group;
	bool is_group = cpg_read_group(&group, request, 16);

	for (uint32_t i = cpg_first(world, node); i && is_group && count < MEMBERS_MAX;
	     i = cpg_process_at(world, i)->next) {
		const struct cpg_process *process = cpg_process_at(world, i);

		if (cpg_compare(&process->group, &group) == 0)
			cpg_write_process(world, bytes, 32 + CPG_PROCESS_SIZE * count++, process, 0);
	}
	wire_set_header(bytes, 3, sizeof bytes, is_group ? VQ_OK : VQ_ERR_INVALID_PARAM);
	wire_set_u32(bytes, 24, count);
	connection_respond(world, connection, bytes, sizeof bytes);
}

size_t cpg_message_offset(const void *request, size_t size)
{
	const uint32_t id = size >= MULTICAST_HEADER ? wire_u32(request, 0) : REQUEST_COUNT;
	const size_t offset = id == MULTICAST            ? MULTICAST_HEADER
			      : id == MEMORY_MULTICAST   ? CPG_MEMORY_HEADER + MULTICAST_HEADER
			      : id == FRAGMENT_MULTICAST ? FRAGMENT_HEADER
							 : size;

	return offset < size ? offset : size;
}

static void cpg_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	switch ((enum cpg_request_id)wire_u32(bytes, 0)) {
	case JOIN:
		connection_respond_status(world, connection, 0, join(world, connection, bytes));
		break;
	case LEAVE:
		connection_respond_status(world, connection, 1, leave(world, connection, bytes));
		break;
	case MULTICAST: /* has no response */
		connection_observe_phase(world, connection, (struct request_event){.phase = REQUEST_MULTICAST});
		(void)multicast(world, connection, bytes, size);
		break;
	case MEMBERSHIP_GET:
		respond_members(world, connection, bytes);
		break;
	case LOCAL_GET:
		connection_respond_u32(world, connection, 7, VQ_OK,
				       world->scenario->nodes[connection_of(world, connection)->node].nodeid);
		break;
	case ITERATION_INITIALIZE:
		cpg_iteration_initialize(world, connection, bytes);
		break;
	case ITERATION_NEXT:
		cpg_iteration_next(world, connection, wire_u64(bytes, 16));
		break;
	case ITERATION_FINALIZE:
		cpg_iteration_finalize(world, connection, wire_u64(bytes, 16));
		break;
	case FINALIZE:
		finalize(world, connection);
		connection_respond_status(world, connection, 12, VQ_OK);
		break;
	case MEMORY_ALLOC:
	case MEMORY_FREE:
		connection_respond_status(world, connection, 0, cpg_memory_result(bytes, size));
		break;
	case MEMORY_MULTICAST:
		connection_respond_status(world, connection, 2, multicast_memory(world, connection, bytes, size));
		break;
	default:
		connection_respond_status(world, connection, 18, multicast_fragment(world, connection, bytes, size));
	}
}

static void cpg_event(struct world *world, uint32_t node, uint32_t code)
{
	if (code == CPG_TOKEN_ARRIVES)
		cpg_token_arrives(world, node);
	else
		injected_throttle_end(world, node);
}

const struct service_kind service_cpg = {
	.request_count = REQUEST_COUNT,
	.invisible_requests = 1u << MULTICAST | 1u << MEMORY_MULTICAST | 1u << FRAGMENT_MULTICAST,
	.flow_controlled = 1u << JOIN | 1u << LEAVE | 1u << MEMORY_MULTICAST | 1u << FRAGMENT_MULTICAST,
	.waits_for_sync = true,
	.open = cpg_open,
	.close = cpg_close,
	.request = cpg_request,
	.node_bytes = cpg_token_bytes,
	.event = cpg_event,
	.node_event = cpg_node_event,
	.deliver = cpg_deliver,
};
