/* cpg's joins, leaves and multicasts on the ring. Each takes effect on a node when it is delivered there. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"
#include "sim/world/cpg_token.h"

struct cpg_ring_header {        /* followed by the payload */
	enum cpg_reason reason; /* of a join or leave; 0: a multicast */
	uint32_t pid;
	uint32_t total_size, type; /* struct cpg_fragment */
	struct cpg_group group;
};

/* Beyond this, totem's queue counts as full and clients are held, as with real daemons. */
#define IN_FLIGHT_MAX (4u << 20)
#define TOTEM_HEADER_BYTES 191u

size_t cpg_totem_bytes(const struct message *message)
{
	return TOTEM_HEADER_BYTES + message->size - sizeof(struct cpg_ring_header);
}

static void count_sent(struct world *world, uint32_t node, uint32_t size)
{
	uint64_t *in_flight = cpg_bytes_in_flight(world, node);

	*in_flight += size;
	if (*in_flight > IN_FLIGHT_MAX) /* again if it was full before: the sender may have connected since */
		service_hold(world, SERVICE_CPG, node, HOLD_FULL, true);
}

static void count_delivered(struct world *world, uint32_t node, uint32_t size)
{
	uint64_t *in_flight = cpg_bytes_in_flight(world, node);
	bool was_full = *in_flight > IN_FLIGHT_MAX;

	*in_flight -=
		size < *in_flight ? size : *in_flight; /* a node missing from its own nodelist may deliver twice */
	if (was_full && *in_flight <= IN_FLIGHT_MAX)
		service_hold(world, SERVICE_CPG, node, HOLD_FULL, false);
}

static void send_on_ring(struct world *world, uint32_t node, const struct cpg_ring_header *header,
			 const unsigned char *bytes, uint32_t size)
{
	unsigned char *message = allocate(sizeof *header + size, 1);

	memcpy(message, header, sizeof *header);
	if (size)
		memcpy(message + sizeof *header, bytes, size);
	world_reserve(world, world->for_call.events,
		      world->for_call.pool_bytes + 2 * (sizeof(struct message) + sizeof *header + size));
	ring_send(world, node, MESSAGE_CPG, message, sizeof *header + size);
	free(message);
	cpg_token_request(world, node);
	count_sent(world, node, sizeof *header + size);
}

void cpg_send_change(struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group,
		     enum cpg_reason reason)
{
	struct cpg_ring_header header = {.reason = reason, .pid = pid, .group = *group};

	send_on_ring(world, node, &header, NULL, 0);
}

void cpg_send_message(struct world *world, uint32_t connection, const struct cpg_fragment *fragment)
{
	const struct cpg_connection *sender = cpg_connection_of(world, connection);
	struct cpg_ring_header header = {.pid = sender->pid,
					 .total_size = fragment->total_size,
					 .type = fragment->type,
					 .group = sender->group};

	send_on_ring(world, connection_of(world, connection)->node, &header, fragment->bytes, fragment->size);
}

/* ---- delivery ---- */

/* Marks the local connection whose join has been delivered. */
static void complete_join(struct world *world, const struct cpg_process *process)
{
	EACH_CONNECTION(i, world, SERVICE_CPG, process->node) {
		struct cpg_connection *connection = cpg_connection_of(world, i);

		if (connection->phase == CPG_JOINING && connection->pid == process->pid &&
		    cpg_compare(&connection->group, &process->group) == 0)
			connection->phase = CPG_JOINED;
	}
}

static void change_group(struct world *world, uint32_t node, const struct cpg_process *process,
			 enum cpg_reason reason)
{
	bool is_member = cpg_find(world, cpg_first(world, node), process->node, process->pid, &process->group) != 0;

	if (is_member == (reason == CPG_JOIN))
		return; /* e.g. a leave by a non-member */
	if (reason == CPG_JOIN)
		cpg_add(world, node, process);
	else
		cpg_remove(world, node, process);
	if (reason == CPG_JOIN && process->node == node)
		complete_join(world, process);
	cpg_notify_confchg(world, node, process, 1, reason);
}

void cpg_deliver(struct world *world, uint32_t node, const struct message *message)
{
	struct cpg_process process = {.node = message->sender};
	struct cpg_ring_header header;
	struct cpg_fragment fragment;

	if (message->kind == MESSAGE_CPG_NAMED) {
		cpg_receive_joinlist(world, node, message);
		return;
	}
	if (message->sender == node)
		count_delivered(world, node, message->size);
	memcpy(&header, message + 1, sizeof header);
	process.pid = header.pid;
	process.group = header.group;
	if (header.reason) {
		change_group(world, node, &process, (enum cpg_reason)header.reason);
		return;
	}
	fragment = (struct cpg_fragment){.total_size = header.total_size,
					 .type = header.type,
					 .bytes = (const unsigned char *)(message + 1) + sizeof header,
					 .size = message->size - (uint32_t)sizeof header};
	if (cpg_has_member_on(world, node, message->sender, &header.group))
		cpg_notify_message(world, node, &process, &fragment);
}
