/*
 * What a new ring changes in closed process groups. Each node says who is in which at its own; once all have, their
 * members are told who went with his node, who came with his, and the ring.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"

struct group_changes { /* of one kind, as they are told */
	struct cpg_process *processes;
	uint32_t count, room;
};

/* ---- said and heard ---- */

static void add_process(struct group_changes *changes, const struct cpg_process *process)
{
	changes->processes =
		grown_memory(changes->processes, changes->count, &changes->room, sizeof *changes->processes);
	changes->processes[changes->count++] = *process;
}

static void name_own(struct world *world, uint32_t node)
{
	struct group_changes own = {0};

	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next)
		if (cpg_process_at(world, reference)->node == node)
			add_process(&own, cpg_process_at(world, reference));
	for (uint32_t i = 0; i < own.count; i++)
		own.processes[i].next = 0;
	if (own.count) {
		size_t size = own.count * sizeof *own.processes;

		world_reserve(world, world->for_call.events,
			      world->for_call.pool_bytes + 2 * (sizeof(struct message) + size));
		ring_send(world, node, MESSAGE_CPG_NAMED, own.processes, size);
	}
	free(own.processes);
}

void cpg_hear_named(struct world *world, uint32_t node, const struct message *message)
{
	uint32_t count = message->size / (uint32_t)sizeof(struct cpg_process);
	struct cpg_process *processes;

	if (message->sender == node)
		return;
	processes = allocate(count, sizeof *processes);
	memcpy(processes, message + 1, message->size);
	world_reserve(world, world->for_call.events, world->for_call.pool_bytes + count * CPG_PROCESS_ROOM);
	for (uint32_t i = 0; i < count; i++)
		cpg_name(world, node, &processes[i]);
	free(processes);
}

/* ---- told, a group after the other ---- */

static int by_group(const void *one, const void *other)
{
	const struct cpg_process *a = one, *b = other;
	int order = cpg_compare(&a->group, &b->group);

	if (order)
		return order;
	if (a->node != b->node)
		return a->node < b->node ? -1 : 1;
	return (a->pid > b->pid) - (a->pid < b->pid);
}

/* Who came is told backwards, in the order in which nodes name theirs: the last member of the ring does so first. */
static void turn_round(const struct world *world, uint32_t node, struct cpg_process *processes, uint32_t count)
{
	uint32_t slot = node_of(world, node)->ring;
	uint32_t last = ring_members(world, slot)[ring_of(world, slot)->member_count - 1], of_last = 0;
	struct cpg_process *turned = allocate(count, sizeof *turned);
	uint32_t to = count;

	while (of_last < count && processes[count - 1 - of_last].node == last)
		of_last++;
	for (uint32_t i = count - of_last; i < count; i++)
		turned[--to] = processes[i];
	for (uint32_t i = 0; i < count - of_last; i++)
		turned[--to] = processes[i];
	memcpy(processes, turned, count * sizeof *turned);
	free(turned);
}

static void apply_change(struct world *world, uint32_t node, const struct cpg_process *process,
			 enum cpg_reason reason)
{
	if (reason == CPG_NODE_UP)
		cpg_add(world, node, process);
	else
		cpg_remove(world, node, process);
}

/* One change for each group; one for each process that just is not there any more. */
static void tell_changes(struct world *world, uint32_t node, struct group_changes *changes, enum cpg_reason reason)
{
	struct cpg_process *processes = changes->processes;
	uint32_t end;

	if (changes->count)
		qsort(processes, changes->count, sizeof *processes, by_group);
	world_reserve(world, world->for_call.events, world->for_call.pool_bytes + changes->count * CPG_PROCESS_ROOM);
	for (uint32_t i = 0; i < changes->count; i = end) {
		for (end = i; end < changes->count && cpg_compare(&processes[i].group, &processes[end].group) == 0 &&
			      (end == i || reason != CPG_PROCESS_DOWN);
		     end++)
			apply_change(world, node, &processes[end], reason);
		if (reason == CPG_NODE_UP)
			turn_round(world, node, &processes[i], end - i);
		cpg_tell_change(world, node, &processes[i], end - i, reason);
	}
	free(processes);
}

/* ---- who went, who came, who is just not there ---- */

static void tell_gone(struct world *world, uint32_t node)
{
	struct group_changes changes = {0};

	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next)
		if (cpg_is_gone(world, node, cpg_process_at(world, reference)->node))
			add_process(&changes, cpg_process_at(world, reference));
	tell_changes(world, node, &changes, CPG_NODE_DOWN);
}

/* Those on one list that are not on the other. */
static struct group_changes differing(const struct world *world, uint32_t node, uint32_t one, uint32_t other)
{
	struct group_changes changes = {0};

	for (; one; one = cpg_process_at(world, one)->next) {
		const struct cpg_process *process = cpg_process_at(world, one);

		if (process->node != node && !cpg_find(world, other, process->node, process->pid, &process->group))
			add_process(&changes, process);
	}
	return changes;
}

static void tell_all(struct world *world, uint32_t node)
{
	struct group_changes came, missed;

	tell_gone(world, node);
	came = differing(world, node, cpg_first_named(world, node), cpg_first(world, node));
	missed = differing(world, node, cpg_first(world, node), cpg_first_named(world, node));
	tell_changes(world, node, &came, CPG_NODE_UP);
	tell_changes(world, node, &missed, CPG_PROCESS_DOWN);
	for (uint32_t i = connection_next(world, SERVICE_CPG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CPG, node, i))
		cpg_tell_ring(world, i);
}

void cpg_sync(struct world *world, enum sync_news news, uint32_t node)
{
	if (news == SYNC_BEGINS) {
		cpg_note_gone(world, node);
		cpg_forget_named(world, node);
		name_own(world, node);
	} else if (news == SYNC_TURN) {
		tell_all(world, node);
		cpg_forget_named(world, node);
		cpg_forget_gone(world, node);
	}
}
