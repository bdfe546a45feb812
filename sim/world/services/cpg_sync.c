/*
 * cpg's part of the sync phase. Each node announces its local group members. Once all have, clients get the members
 * lost with their nodes, then those that joined with their nodes, then the new ring.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"
#include "sim/world/cpg_token.h"

struct group_changes { /* all with the same reason */
	struct cpg_process *processes;
	uint32_t count, capacity;
};

/* ---- join lists ---- */

static void add_process(struct group_changes *changes, const struct cpg_process *process)
{
	changes->processes =
		grown_memory(changes->processes, changes->count, &changes->capacity, sizeof *changes->processes);
	changes->processes[changes->count++] = *process;
}

static void send_joinlist(struct world *world, uint32_t node)
{
	struct group_changes local = {0};

	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next)
		if (cpg_process_at(world, reference)->node == node)
			add_process(&local, cpg_process_at(world, reference));
	for (uint32_t i = 0; i < local.count; i++)
		local.processes[i].next = 0;
	if (local.count) {
		size_t size = local.count * sizeof *local.processes;

		world_reserve(world, world->for_call.events,
			      world->for_call.pool_bytes + 2 * (sizeof(struct message) + size));
		ring_send(world, node, MESSAGE_CPG_NAMED, local.processes, size);
	}
	free(local.processes);
}

void cpg_receive_joinlist(struct world *world, uint32_t node, const struct message *message)
{
	uint32_t count = message->size / (uint32_t)sizeof(struct cpg_process);
	struct cpg_process *processes;

	if (message->sender == node)
		return;
	processes = allocate(count, sizeof *processes);
	memcpy(processes, message + 1, message->size);
	world_reserve(world, world->for_call.events, world->for_call.pool_bytes + count * CPG_PROCESS_POOL_BYTES);
	for (uint32_t i = 0; i < count; i++)
		cpg_add_announced(world, node, &processes[i]);
	free(processes);
}

/* ---- confchg events, group by group ---- */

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

/* Joins are reported in reverse order of announcement. The ring's last member announces first. */
static void to_join_order(const struct world *world, uint32_t node, struct cpg_process *processes, uint32_t count)
{
	uint32_t slot = node_of(world, node)->ring;
	uint32_t last = ring_members(world, slot)[ring_of(world, slot)->member_count - 1], of_last = 0;
	struct cpg_process *reordered = allocate(count, sizeof *reordered);
	uint32_t to = count;

	while (of_last < count && processes[count - 1 - of_last].node == last)
		of_last++;
	for (uint32_t i = count - of_last; i < count; i++)
		reordered[--to] = processes[i];
	for (uint32_t i = 0; i < count - of_last; i++)
		reordered[--to] = processes[i];
	memcpy(processes, reordered, count * sizeof *reordered);
	free(reordered);
}

static void apply_change(struct world *world, uint32_t node, const struct cpg_process *process,
			 enum cpg_reason reason)
{
	if (reason == CPG_NODE_UP)
		cpg_add(world, node, process);
	else
		cpg_remove(world, node, process);
}

/* One event per group, but one per process for CPG_PROCESS_DOWN. */
static void apply_and_notify(struct world *world, uint32_t node, struct group_changes *changes,
			     enum cpg_reason reason)
{
	struct cpg_process *processes = changes->processes;
	uint32_t end;

	if (changes->count)
		qsort(processes, changes->count, sizeof *processes, by_group);
	world_reserve(world, world->for_call.events,
		      world->for_call.pool_bytes + changes->count * CPG_PROCESS_POOL_BYTES);
	for (uint32_t i = 0; i < changes->count; i = end) {
		for (end = i; end < changes->count && cpg_compare(&processes[i].group, &processes[end].group) == 0 &&
			      (end == i || reason != CPG_PROCESS_DOWN);
		     end++)
			apply_change(world, node, &processes[end], reason);
		if (reason == CPG_NODE_UP)
			to_join_order(world, node, &processes[i], end - i);
		cpg_notify_confchg(world, node, &processes[i], end - i, reason);
	}
	free(processes);
}

/* ---- the end of the sync ---- */

static void remove_left_nodes(struct world *world, uint32_t node)
{
	struct group_changes changes = {0};

	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next)
		if (cpg_has_left(world, node, cpg_process_at(world, reference)->node))
			add_process(&changes, cpg_process_at(world, reference));
	apply_and_notify(world, node, &changes, CPG_NODE_DOWN);
}

/* The processes of other nodes that are in list `one` but not in `other`. */
static struct group_changes remote_difference(const struct world *world, uint32_t node, uint32_t one, uint32_t other)
{
	struct group_changes changes = {0};

	for (; one; one = cpg_process_at(world, one)->next) {
		const struct cpg_process *process = cpg_process_at(world, one);

		if (process->node != node && !cpg_find(world, other, process->node, process->pid, &process->group))
			add_process(&changes, process);
	}
	return changes;
}

static void finish_sync(struct world *world, uint32_t node)
{
	struct group_changes joined, vanished;

	remove_left_nodes(world, node);
	joined = remote_difference(world, node, cpg_first_announced(world, node), cpg_first(world, node));
	vanished = remote_difference(world, node, cpg_first(world, node), cpg_first_announced(world, node));
	apply_and_notify(world, node, &joined, CPG_NODE_UP);
	apply_and_notify(world, node, &vanished, CPG_PROCESS_DOWN);
	EACH_CONNECTION(i, world, SERVICE_CPG, node)
		cpg_notify_ring(world, i);
}

void cpg_sync(struct world *world, enum sync_news change, uint32_t node)
{
	if (change == SYNC_BEGINS) {
		cpg_token_new_ring(world, node);
		cpg_mark_left(world, node);
		cpg_clear_announced(world, node);
		send_joinlist(world, node);
	} else if (change == SYNC_TURN) {
		finish_sync(world, node);
		cpg_clear_announced(world, node);
		cpg_clear_left(world, node);
	}
}
