/* What daemons tell each other of closed process groups, in the ring's order: each takes effect where it is delivered. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"

struct ring_said {       /* the message on the ring; behind it the bytes of a program's */
	uint32_t reason; /* enum cpg_reason of a change; 0: a program's message */
	uint32_t pid;
	uint32_t whole, type; /* struct cpg_part */
	struct cpg_group group;
};

/* Totem's queue is full then: programs have to wait, as with real daemons. */
#define ON_THE_WAY_MAX (4u << 20)

static void count_sent(struct world *world, uint32_t node, uint32_t size)
{
	uint64_t *on_the_way = cpg_on_the_way(world, node);
	bool was_full = *on_the_way > ON_THE_WAY_MAX;

	*on_the_way += size;
	if (!was_full && *on_the_way > ON_THE_WAY_MAX)
		service_hold(world, SERVICE_CPG, node, HOLD_FULL, true);
}

static void count_delivered(struct world *world, uint32_t node, uint32_t size)
{
	uint64_t *on_the_way = cpg_on_the_way(world, node);
	bool was_full = *on_the_way > ON_THE_WAY_MAX;

	*on_the_way -= size < *on_the_way ? size : *on_the_way; /* a node off its nodelist may hear itself twice */
	if (was_full && *on_the_way <= ON_THE_WAY_MAX)
		service_hold(world, SERVICE_CPG, node, HOLD_FULL, false);
}

static void send_on_ring(struct world *world, uint32_t node, const struct ring_said *said, const unsigned char *bytes,
			 uint32_t size)
{
	unsigned char *message = allocate(sizeof *said + size, 1);

	memcpy(message, said, sizeof *said);
	if (size)
		memcpy(message + sizeof *said, bytes, size);
	world_reserve(world, world->for_call.events,
		      world->for_call.pool_bytes + 2 * (sizeof(struct message) + sizeof *said + size));
	ring_send(world, node, MESSAGE_CPG, message, sizeof *said + size);
	free(message);
	count_sent(world, node, sizeof *said + size);
}

void cpg_send_change(struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group,
		     enum cpg_reason reason)
{
	struct ring_said said = {.reason = reason, .pid = pid, .group = *group};

	send_on_ring(world, node, &said, NULL, 0);
}

void cpg_send_message(struct world *world, uint32_t connection, const struct cpg_part *part)
{
	const struct cpg_connection *sender = cpg_connection_of(world, connection);
	struct ring_said said = {
		.pid = sender->pid, .whole = part->whole, .type = part->type, .group = sender->group};

	send_on_ring(world, connection_of(world, connection)->node, &said, part->bytes, part->size);
}

/* ---- delivered ---- */

/* The connection whose join has come back. */
static void let_in(struct world *world, const struct cpg_process *process)
{
	for (uint32_t i = connection_next(world, SERVICE_CPG, process->node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CPG, process->node, i)) {
		struct cpg_connection *connection = cpg_connection_of(world, i);

		if (connection->phase == CPG_JOINING && connection->pid == process->pid &&
		    cpg_compare(&connection->group, &process->group) == 0)
			connection->phase = CPG_JOINED;
	}
}

static void change_group(struct world *world, uint32_t node, const struct cpg_process *process,
			 enum cpg_reason reason)
{
	bool knows = cpg_find(world, cpg_first(world, node), process->node, process->pid, &process->group) != 0;

	if (knows == (reason == CPG_JOIN))
		return; /* who left a group in which it is not */
	if (reason == CPG_JOIN)
		cpg_add(world, node, process);
	else
		cpg_remove(world, node, process);
	if (reason == CPG_JOIN && process->node == node)
		let_in(world, process);
	cpg_tell_change(world, node, process, 1, reason);
}

void cpg_deliver(struct world *world, uint32_t node, const struct message *message)
{
	struct cpg_process process = {.node = message->sender};
	struct ring_said said;
	struct cpg_part part;

	if (message->kind == MESSAGE_CPG_NAMED) {
		cpg_hear_named(world, node, message);
		return;
	}
	if (message->sender == node)
		count_delivered(world, node, message->size);
	memcpy(&said, message + 1, sizeof said);
	process.pid = said.pid;
	process.group = said.group;
	if (said.reason) {
		change_group(world, node, &process, (enum cpg_reason)said.reason);
		return;
	}
	part = (struct cpg_part){.whole = said.whole,
				 .type = said.type,
				 .bytes = (const unsigned char *)(message + 1) + sizeof said,
				 .size = message->size - (uint32_t)sizeof said};
	if (cpg_knows_some(world, node, message->sender, &said.group))
		cpg_tell_message(world, node, &process, &part);
}
