/* What programs ask of closed process groups, and the state of their connections. */
#include "sim/world/services/cpg.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg_memory.h"
#include "sim/world/services/wire.h"

enum cpg_request_id {
	JOIN,
	LEAVE,
	MULTICAST,
	MEMBERSHIP_GET,
	LOCAL_GET,
	ITERATION_INITIALIZE,
	ITERATION_NEXT,
	ITERATION_FINALIZE,
	FINALIZE,
	MEMORY_ALLOC,
	MEMORY_FREE,
	MEMORY_MULTICAST,
	PART_MULTICAST,
	REQUEST_COUNT
};

#define MEMBERS_MAX 384u /* that membership_get has room for */
#define MULTICAST_HEAD 40u
#define PART_HEAD 56u

/* ---- connections ---- */

struct cpg_connection *cpg_connection_of(const struct world *world, uint32_t connection)
{
	return pool_at(world, connection_of(world, connection)->own);
}

bool cpg_is_in_room(const struct world *world, uint32_t connection, const struct cpg_group *group)
{
	const struct cpg_connection *own = cpg_connection_of(world, connection);

	return (own->phase == CPG_JOINED || own->phase == CPG_LEFT) && cpg_compare(&own->group, group) == 0;
}

void cpg_hash_connections(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t i = connection_next(world, SERVICE_CPG, node, NONE); i != NONE;
		     i = connection_next(world, SERVICE_CPG, node, i)) {
			const struct cpg_connection *own = cpg_connection_of(world, i);

			XXH3_128bits_update(hash, own, offsetof(struct cpg_connection, iterations));
			cpg_iterations_hash(world, own, hash);
		}
}

/* The one that came last before `turn`; NONE: there is no other. */
static uint32_t connection_before(const struct world *world, uint32_t node, uint32_t turn)
{
	uint32_t found = NONE;

	for (uint32_t i = connection_next(world, SERVICE_CPG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CPG, node, i)) {
		uint32_t other = cpg_connection_of(world, i)->turn;

		if (other < turn && (found == NONE || other > cpg_connection_of(world, found)->turn))
			found = i;
	}
	return found;
}

static int cpg_open(struct world *world, uint32_t connection)
{
	uint32_t reference = pool_take(world, sizeof(struct cpg_connection)), newest;

	connection_of(world, connection)->own = reference;
	newest = connection_before(world, connection_of(world, connection)->node, NONE);
	cpg_connection_of(world, connection)->turn = cpg_connection_of(world, newest)->turn + 1;
	return 0;
}

/* Without a leave: the others are told that the process is gone. */
static void end_process(struct world *world, uint32_t connection)
{
	struct cpg_connection *own = cpg_connection_of(world, connection);
	struct cpg_group group = own->group;
	bool is_member = own->phase == CPG_JOINING || own->phase == CPG_JOINED;

	own->phase = CPG_OUT;
	own->wants_ring = 0;
	if (is_member)
		cpg_send_change(world, connection_of(world, connection)->node, own->pid, &group, CPG_PROCESS_DOWN);
}

static void forget_process(struct world *world, uint32_t connection)
{
	cpg_iterations_free(world, cpg_connection_of(world, connection));
	pool_free(world, connection_of(world, connection)->own, sizeof(struct cpg_connection));
	connection_of(world, connection)->own = 0;
}

static void cpg_close(struct world *world, uint32_t connection)
{
	end_process(world, connection);
	forget_process(world, connection);
}

/* A daemon that stops ends its connections first, the newest before the others (seen on corosync 3.1.7). */
static void end_all(struct world *world, uint32_t node)
{
	for (uint32_t i = connection_before(world, node, NONE); i != NONE;
	     i = connection_before(world, node, cpg_connection_of(world, i)->turn))
		end_process(world, i);
}

static void cpg_hears(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_STOPS)
		end_all(world, node);
	if (news != NODE_DIES && news != NODE_LOSES_POWER)
		return;
	for (uint32_t i = connection_next(world, SERVICE_CPG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CPG, node, i))
		forget_process(world, i);
}

/* ---- joining and leaving ---- */

static bool is_taken(const struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group)
{
	for (uint32_t i = connection_next(world, SERVICE_CPG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CPG, node, i)) {
		const struct cpg_connection *other = cpg_connection_of(world, i);

		if (other->phase != CPG_OUT && other->pid == pid && cpg_compare(&other->group, group) == 0)
			return true;
	}
	return false;
}

static int may_join(const struct world *world, uint32_t connection, uint32_t pid, const struct cpg_group *group)
{
	uint32_t node = connection_of(world, connection)->node;
	uint32_t phase = cpg_connection_of(world, connection)->phase;

	if (is_taken(world, node, pid, group))
		return VQ_ERR_EXIST;
	if (cpg_find(world, cpg_first(world, node), node, pid, group))
		return VQ_ERR_TRY_AGAIN; /* its leave has not come back yet */
	if (phase == CPG_LEFT)
		return VQ_ERR_BUSY;
	return phase == CPG_OUT ? VQ_OK : VQ_ERR_EXIST;
}

static int join_as_asked(struct world *world, uint32_t connection, const unsigned char *request)
{
	struct cpg_connection *own = cpg_connection_of(world, connection);
	uint32_t pid = wire_u32(request, 152);
	struct cpg_group group;
	int error =
		cpg_read_group(&group, request, 16) ? may_join(world, connection, pid, &group) : VQ_ERR_INVALID_PARAM;

	if (error != VQ_OK)
		return error;
	own->phase = CPG_JOINING;
	own->pid = pid;
	own->group = group;
	own->wants_ring = wire_u32(request, 160) & 1u;
	cpg_send_change(world, connection_of(world, connection)->node, pid, &group, CPG_JOIN);
	return VQ_OK;
}

/* The group is not compared with the one that it joined: to leave another makes it leave none, and it is out all the
 * same (seen on corosync 3.1.7). */
static int leave(struct world *world, uint32_t connection, const unsigned char *request)
{
	struct cpg_connection *own = cpg_connection_of(world, connection);
	struct cpg_group group;

	if (!cpg_read_group(&group, request, 16))
		return VQ_ERR_INVALID_PARAM;
	if (own->phase == CPG_JOINING)
		return VQ_ERR_BUSY;
	if (own->phase != CPG_JOINED)
		return VQ_ERR_NOT_EXIST;
	own->phase = CPG_LEFT;
	cpg_send_change(world, connection_of(world, connection)->node, wire_u32(request, 152), &group, CPG_LEAVE);
	return VQ_OK;
}

/* ---- messages ---- */

static int may_send(const struct world *world, uint32_t connection)
{
	uint32_t phase = cpg_connection_of(world, connection)->phase;

	return phase == CPG_JOINING || phase == CPG_JOINED ? VQ_OK : VQ_ERR_NOT_EXIST;
}

/* The bytes behind a head, of which it says how many they are; false: they are not there. */
static bool read_bytes(struct cpg_part *part, const unsigned char *request, size_t size, size_t count_at, size_t head)
{
	if (size < head || wire_u32(request, count_at) > size - head)
		return false;
	part->bytes = request + head;
	part->size = wire_u32(request, count_at);
	return true;
}

static int multicast(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	int error = may_send(world, connection);
	struct cpg_part part = {0};

	if (!read_bytes(&part, request, size, 32, MULTICAST_HEAD))
		return VQ_ERR_INVALID_PARAM;
	if (error == VQ_OK)
		cpg_send_message(world, connection, &part);
	return error;
}

/* A change of the group between its parts makes a message void. */
static int multicast_part(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	struct cpg_part part = {.whole = wire_u32(request, 32), .type = wire_u32(request, 48)};
	int error = may_send(world, connection);

	if (part.type < 1 || part.type > 3 || !read_bytes(&part, request, size, 40, PART_HEAD))
		return VQ_ERR_INVALID_PARAM;
	if (error != VQ_OK)
		return error;
	if (part.type == 1)
		cpg_connection_of(world, connection)->changed = 0;
	else if (cpg_connection_of(world, connection)->changed)
		return VQ_ERR_INTERRUPT;
	cpg_send_message(world, connection, &part);
	return VQ_OK;
}

static int multicast_memory(struct world *world, uint32_t connection, const unsigned char *request, size_t size)
{
	return size > CPG_MEMORY_HEAD
		       ? multicast(world, connection, request + CPG_MEMORY_HEAD, size - CPG_MEMORY_HEAD)
		       : VQ_ERR_INVALID_PARAM;
}

/* ---- looking ---- */

static void answer_members(struct world *world, uint32_t connection, const unsigned char *request)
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
	connection_answer(world, connection, bytes, sizeof bytes);
}

static void answer_local(struct world *world, uint32_t connection)
{
	unsigned char bytes[32] = {0};

	wire_set_header(bytes, 7, sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, world->scenario->nodes[connection_of(world, connection)->node].nodeid);
	connection_answer(world, connection, bytes, sizeof bytes);
}

static void cpg_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	switch ((enum cpg_request_id)wire_u32(bytes, 0)) {
	case JOIN:
		connection_answer_status(world, connection, 0, join_as_asked(world, connection, bytes));
		break;
	case LEAVE:
		connection_answer_status(world, connection, 1, leave(world, connection, bytes));
		break;
	case MULTICAST: /* nobody waits for an answer */
		(void)multicast(world, connection, bytes, size);
		break;
	case MEMBERSHIP_GET:
		answer_members(world, connection, bytes);
		break;
	case LOCAL_GET:
		answer_local(world, connection);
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
		end_process(world, connection);
		connection_answer_status(world, connection, 12, VQ_OK);
		break;
	case MEMORY_ALLOC:
	case MEMORY_FREE:
		connection_answer_status(world, connection, 0, cpg_memory_result(bytes, size));
		break;
	case MEMORY_MULTICAST:
		connection_answer_status(world, connection, 2, multicast_memory(world, connection, bytes, size));
		break;
	default:
		connection_answer_status(world, connection, 18, multicast_part(world, connection, bytes, size));
	}
}

const struct service_kind service_cpg = {
	.request_count = REQUEST_COUNT,
	.unseen = 1u << MULTICAST | 1u << MEMORY_MULTICAST | 1u << PART_MULTICAST,
	.waits_for_sync = true,
	.open = cpg_open,
	.close = cpg_close,
	.request = cpg_request,
	.hear = cpg_hears,
	.deliver = cpg_deliver,
};
