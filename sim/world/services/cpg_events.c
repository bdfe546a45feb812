/* The events that cpg clients receive, byte for byte. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

enum cpg_event_id { CHANGE = 4, MESSAGE = 5, RING = 13, FRAGMENT = 17 };

/* ---- groups and processes ---- */

bool cpg_read_group(struct cpg_group *group, const unsigned char *bytes, size_t at)
{
	*group = (struct cpg_group){.length = wire_u32(bytes, at)};
	if (group->length > CPG_NAME_MAX)
		return false;
	memcpy(group->name, bytes + at + 8, group->length);
	return true;
}

void cpg_write_group(unsigned char *bytes, size_t at, const struct cpg_group *group)
{
	wire_set_u32(bytes, at, group->length);
	memcpy(bytes + at + 8, group->name, sizeof group->name);
}

void cpg_write_process(const struct world *world, unsigned char *bytes, size_t at, const struct cpg_process *process,
		       uint32_t reason)
{
	wire_set_u32(bytes, at, world->scenario->nodes[process->node].nodeid);
	wire_set_u32(bytes, at + 8, process->pid);
	wire_set_u32(bytes, at + 16, reason);
}

/* ---- events ---- */

static void send_to_group(struct world *world, uint32_t node, const struct cpg_group *group,
			  const unsigned char *bytes, size_t size)
{
	EACH_CONNECTION(i, world, SERVICE_CPG, node)
		if (cpg_receives_events(world, i, group))
			connection_send_event(world, i, bytes, size);
}

static uint32_t count_members(const struct world *world, uint32_t node, const struct cpg_group *group)
{
	uint32_t count = 0;

	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next)
		count += cpg_compare(&cpg_process_at(world, reference)->group, group) == 0;
	return count;
}

/* Returns the offset after the list. */
static size_t write_members(const struct world *world, uint32_t node, const struct cpg_group *group,
			    unsigned char *bytes, size_t at)
{
	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next) {
		const struct cpg_process *process = cpg_process_at(world, reference);

		if (cpg_compare(&process->group, group) != 0)
			continue;
		cpg_write_process(world, bytes, at, process, 0);
		at += CPG_PROCESS_SIZE;
	}
	return at;
}

static void observe_confchg(struct world *world, uint32_t node, const struct cpg_group *group)
{
	struct request_event event = {.phase = REQUEST_CONFCHG};

	for (uint32_t i = cpg_first(world, node); i; i = cpg_process_at(world, i)->next)
		if (cpg_compare(&cpg_process_at(world, i)->group, group) == 0 && event.count++ < CONFCHG_MEMBERS_MAX)
			event.members[event.count - 1] = cpg_process_at(world, i)->node;
	EACH_CONNECTION(i, world, SERVICE_CPG, node)
		if (cpg_receives_events(world, i, group))
			connection_observe_phase(world, i, event);
}

bool cpg_decode_confchg(const struct world *world, const unsigned char *bytes, struct request_event *event)
{
	if (wire_u32(bytes, 0) != CHANGE)
		return false;
	event->count = wire_u32(bytes, 160);
	for (size_t i = 0; i < event->count && i < CONFCHG_MEMBERS_MAX; i++) {
		const int node = scenario_node_index(world->scenario, wire_u32(bytes, 184 + i * CPG_PROCESS_SIZE));

		if (node < 0)
			return false;
		event->members[i] = (uint32_t)node;
	}
	return true;
}

/* Clients that asked for an initial ring event get it after the first confchg since their join. */
static void after_confchg(struct world *world, uint32_t node, const struct cpg_group *group)
{
	EACH_CONNECTION(i, world, SERVICE_CPG, node) {
		struct cpg_connection *connection = cpg_connection_of(world, i);

		if (cpg_receives_events(world, i, group))
			connection->changed = 1;
		if (!connection->wants_ring)
			continue;
		connection->wants_ring = 0;
		cpg_notify_ring(world, i);
	}
}

void cpg_notify_confchg(struct world *world, uint32_t node, const struct cpg_process *changed, uint32_t count,
			enum cpg_reason reason)
{
	const struct cpg_group *group = &changed->group;
	uint32_t members = count_members(world, node, group);
	size_t size = 184 + (size_t)CPG_PROCESS_SIZE * (members + count), at;
	unsigned char *bytes = allocate(size, 1);
	bool joined = reason == CPG_JOIN || reason == CPG_NODE_UP;

	wire_set_header(bytes, CHANGE, size, VQ_OK);
	cpg_write_group(bytes, 24, group);
	wire_set_u32(bytes, 160, members);
	wire_set_u32(bytes, joined ? 168 : 176, count);
	at = write_members(world, node, group, bytes, 184);
	for (uint32_t i = 0; i < count; i++, at += CPG_PROCESS_SIZE)
		cpg_write_process(world, bytes, at, &changed[i], reason);
	observe_confchg(world, node, group);
	send_to_group(world, node, group, bytes, size);
	free(bytes);
	after_confchg(world, node, group);
}

void cpg_notify_ring(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node;
	const struct quorum_state *state = quorum_state_of(world, node);
	unsigned char *bytes = allocate(48 + 4 * world->node_count, 1);
	uint32_t count = quorum_list_ids(world, node, QUORUM_MEMBERS, (uint32_t *)(void *)(bytes + 44));
	size_t size = 48 + 4 * count;

	wire_set_header(bytes, RING, size, VQ_OK);
	wire_set_u32(bytes, 24, state->ring.nodeid);
	wire_set_u64(bytes, 32, state->ring.seq);
	wire_set_u32(bytes, 40, count);
	connection_send_event(world, connection, bytes, size);
	free(bytes);
}

void cpg_notify_message(struct world *world, uint32_t node, const struct cpg_process *sender,
			const struct cpg_fragment *fragment)
{
	size_t header = fragment->type ? 200 : 184, at = fragment->type ? 168 : 160; /* offset of the size field */
	unsigned char *bytes = allocate(header + fragment->size, 1);

	wire_set_header(bytes, fragment->type ? FRAGMENT : MESSAGE, header + fragment->size, VQ_OK);
	cpg_write_group(bytes, 24, &sender->group);
	if (fragment->type) {
		wire_set_u32(bytes, 160, fragment->total_size);
		wire_set_u32(bytes, 192, fragment->type);
	}
	wire_set_u32(bytes, at, fragment->size);
	wire_set_u32(bytes, at + 8, world->scenario->nodes[sender->node].nodeid);
	wire_set_u32(bytes, at + 16, sender->pid);
	if (fragment->size)
		memcpy(bytes + header, fragment->bytes, fragment->size);
	send_to_group(world, node, &sender->group, bytes, header + fragment->size);
	free(bytes);
}
