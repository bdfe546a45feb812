/* The members of each process group, as each node knows them. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"
#include "sim/world/quorum_service.h"

struct cpg_layout { /* offsets in the world's block */
	size_t nodes_at, left_at;
	size_t left_size; /* bytes per node: one bit for each node */
};

struct cpg_node {
	uint64_t bytes_in_flight;
	uint32_t processes; /* heads of lists in the pool */
	uint32_t announced;
};

static const struct cpg_layout *layout_of(const struct world *world)
{
	return participant_own(world, &process_groups);
}

static struct cpg_node *cpg_node(const struct world *world, uint32_t node)
{
	return (struct cpg_node *)(void *)(world->block + layout_of(world)->nodes_at) + node;
}

static uint8_t *left_nodes(const struct world *world, uint32_t node)
{
	return world->block + layout_of(world)->left_at + node * layout_of(world)->left_size;
}

/* ---- lists of processes ---- */

int cpg_compare(const struct cpg_group *one, const struct cpg_group *other)
{
	int order = memcmp(one->name, other->name, sizeof one->name);

	return order ? order : (one->length > other->length) - (one->length < other->length);
}

struct cpg_process *cpg_process_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

uint32_t cpg_first(const struct world *world, uint32_t node)
{
	return cpg_node(world, node)->processes;
}

uint32_t cpg_first_announced(const struct world *world, uint32_t node)
{
	return cpg_node(world, node)->announced;
}

static bool comes_before(const struct cpg_process *one, const struct cpg_process *other)
{
	return one->node != other->node ? one->node < other->node : one->pid <= other->pid;
}

static void insert(struct world *world, uint32_t *first, const struct cpg_process *process)
{
	uint32_t reference = pool_take(world, sizeof *process), *link = first;

	while (*link && comes_before(cpg_process_at(world, *link), process))
		link = &cpg_process_at(world, *link)->next;
	*cpg_process_at(world, reference) = *process;
	cpg_process_at(world, reference)->next = *link;
	*link = reference;
}

static void free_list(struct world *world, uint32_t *first)
{
	while (*first) {
		uint32_t reference = *first;

		*first = cpg_process_at(world, reference)->next;
		pool_free(world, reference, sizeof(struct cpg_process));
	}
}

uint32_t cpg_find(const struct world *world, uint32_t reference, uint32_t member_node, uint32_t pid,
		  const struct cpg_group *group)
{
	for (; reference; reference = cpg_process_at(world, reference)->next) {
		const struct cpg_process *process = cpg_process_at(world, reference);

		if (process->node == member_node && process->pid == pid && cpg_compare(&process->group, group) == 0)
			break;
	}
	return reference;
}

bool cpg_has_member_on(const struct world *world, uint32_t node, uint32_t member_node, const struct cpg_group *group)
{
	for (uint32_t reference = cpg_first(world, node); reference;
	     reference = cpg_process_at(world, reference)->next) {
		const struct cpg_process *process = cpg_process_at(world, reference);

		if (process->node == member_node && cpg_compare(&process->group, group) == 0)
			return true;
	}
	return false;
}

void cpg_add(struct world *world, uint32_t node, const struct cpg_process *process)
{
	insert(world, &cpg_node(world, node)->processes, process);
}

void cpg_add_announced(struct world *world, uint32_t node, const struct cpg_process *process)
{
	insert(world, &cpg_node(world, node)->announced, process);
}

void cpg_remove(struct world *world, uint32_t node, const struct cpg_process *process)
{
	uint32_t *link = &cpg_node(world, node)->processes;
	uint32_t reference = cpg_find(world, *link, process->node, process->pid, &process->group);

	ALWAYS(reference != 0);
	while (*link != reference)
		link = &cpg_process_at(world, *link)->next;
	*link = cpg_process_at(world, reference)->next;
	pool_free(world, reference, sizeof *process);
}

void cpg_clear_announced(struct world *world, uint32_t node)
{
	free_list(world, &cpg_node(world, node)->announced);
}

uint64_t *cpg_bytes_in_flight(const struct world *world, uint32_t node)
{
	return &cpg_node(world, node)->bytes_in_flight;
}

/* ---- nodes that have left ---- */

bool cpg_has_left(const struct world *world, uint32_t node, uint32_t other)
{
	return left_nodes(world, node)[other / 8] >> other % 8 & 1;
}

void cpg_mark_left(struct world *world, uint32_t node)
{
	for (uint32_t other = 0; other < world->node_count; other++)
		if (quorum_lists(world, node, QUORUM_LEFT, other))
			left_nodes(world, node)[other / 8] |= (uint8_t)(1u << other % 8);
}

void cpg_clear_left(struct world *world, uint32_t node)
{
	memset(left_nodes(world, node), 0, layout_of(world)->left_size);
}

/* ---- a participant of the run ---- */

static size_t groups_join(struct world *world, size_t at, void **own)
{
	struct cpg_layout *layout;

	if (!scenario_serves_programs(world->scenario))
		return at;
	layout = allocate(1, sizeof *layout);
	layout->nodes_at = at;
	layout->left_at = at + world->node_count * sizeof(struct cpg_node);
	layout->left_size = (world->node_count + 7) / 8;
	*own = layout;
	return (layout->left_at + world->node_count * layout->left_size + 63) & ~(size_t)63;
}

static void hash_list(const struct world *world, XXH3_state_t *hash, uint32_t reference)
{
	for (; reference; reference = cpg_process_at(world, reference)->next) {
		struct cpg_process process = *cpg_process_at(world, reference);

		process.next = 1;
		XXH3_128bits_update(hash, &process, sizeof process);
	}
	XXH3_128bits_update(hash, &reference, sizeof reference);
}

static void groups_hash(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++) {
		hash_list(world, hash, cpg_first(world, node));
		hash_list(world, hash, cpg_first_announced(world, node));
		XXH3_128bits_update(hash, cpg_bytes_in_flight(world, node), sizeof(uint64_t));
	}
	XXH3_128bits_update(hash, left_nodes(world, 0), world->node_count * layout_of(world)->left_size);
	cpg_hash_connections(world, hash);
}

static void groups_node_event(struct world *world, enum node_news change, uint32_t node)
{
	if (change != NODE_DIES && change != NODE_LOSES_POWER)
		return;
	free_list(world, &cpg_node(world, node)->processes);
	cpg_clear_announced(world, node);
	cpg_clear_left(world, node);
	*cpg_bytes_in_flight(world, node) = 0;
}

const struct participant process_groups = {
	.place = PLACE_PROCESS_GROUPS,
	.join = groups_join,
	.free = free,
	.hash = groups_hash,
	.hear = groups_node_event,
	.sync = cpg_sync,
};
