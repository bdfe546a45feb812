/* Each copy is a version vector: the number of writes that it has from each node. */
#include "sim/judge/pacemaker/data_copies.h"

#include <string.h>

struct copies {
	uint64_t written_ns; /* writes up to this time are counted */
	uint32_t nodes;
	uint32_t numbers[]; /* arrays by node: partition, role, scratch; then a version vector per node */
};

static uint32_t partition_of(const struct copies *copies, uint32_t node)
{
	return copies->numbers[node];
}

static uint32_t role_of(const struct copies *copies, uint32_t node)
{
	return copies->numbers[copies->nodes + node];
}

static size_t writes_at(const struct copies *copies, uint32_t node)
{
	return (size_t)copies->nodes * (3 + node);
}

size_t copies_size(uint32_t nodes)
{
	size_t size = sizeof(struct copies) + (size_t)nodes * (3 + nodes) * sizeof(uint32_t);

	return (size + 7) / 8 * 8;
}

void copies_init(struct copies *copies, uint32_t nodes)
{
	memset(copies, 0, copies_size(nodes));
	copies->nodes = nodes;
}

/* Does `one` have a write that `other` lacks? */
static bool has_more(const struct copies *copies, uint32_t one, uint32_t other)
{
	const uint32_t *ones = copies->numbers + writes_at(copies, one);
	const uint32_t *others = copies->numbers + writes_at(copies, other);

	for (uint32_t i = 0; i < copies->nodes; i++)
		if (ones[i] > others[i])
			return true;
	return false;
}

static void copy_writes(struct copies *copies, uint32_t from, uint32_t to)
{
	memcpy(copies->numbers + writes_at(copies, to), copies->numbers + writes_at(copies, from),
	       copies->nodes * sizeof(uint32_t));
}

/* The first primary that the node reaches; copies->nodes if there is none. */
static uint32_t primary_of(const struct copies *copies, uint32_t node)
{
	uint32_t primary = 0;

	while (primary < copies->nodes && (role_of(copies, primary) != COPY_PRIMARY ||
					   partition_of(copies, primary) != partition_of(copies, node)))
		primary++;
	return primary;
}

/* The reachable node that runs the resource and has the newest superset of this node's writes; else this node. */
static uint32_t newest_of(const struct copies *copies, uint32_t node)
{
	uint32_t newest = node;

	for (uint32_t other = 0; other < copies->nodes; other++)
		if (role_of(copies, other) != COPY_IDLE &&
		    partition_of(copies, other) == partition_of(copies, node) && has_more(copies, other, newest) &&
		    !has_more(copies, newest, other))
			newest = other;
	return newest;
}

/* Copies each primary's writes to the running nodes in its partition. Several primaries there write as one. */
static void replicate(struct copies *copies)
{
	for (uint32_t node = 0; node < copies->nodes; node++) {
		uint32_t primary = role_of(copies, node) == COPY_IDLE ? copies->nodes : primary_of(copies, node);

		if (primary < copies->nodes && primary != node)
			copy_writes(copies, primary, node);
	}
}

void copies_write(struct copies *copies)
{
	for (uint32_t node = 0; node < copies->nodes; node++)
		if (role_of(copies, node) == COPY_PRIMARY && primary_of(copies, node) == node)
			copies->numbers[writes_at(copies, node) + node]++;
	replicate(copies);
}

void copies_set_role(struct copies *copies, uint32_t node, enum copy_role role)
{
	if (role == COPY_PRIMARY) /* it catches up first, if it can */
		copy_writes(copies, newest_of(copies, node), node);
	copies->numbers[copies->nodes + node] = role;
	replicate(copies);
}

void copies_set_partitions(struct copies *copies, const uint32_t *partitions)
{
	memcpy(copies->numbers, partitions, copies->nodes * sizeof(*partitions));
	replicate(copies);
}

/* ---- observations ---- */

static void update_partitions(struct copies *copies, const struct world_view *view)
{
	uint32_t *partitions = copies->numbers + 2 * copies->nodes;

	for (uint32_t node = 0; node < copies->nodes; node++) {
		partitions[node] = 0;
		while (partitions[node] < node && !view->reaches(view->world, node, partitions[node]))
			partitions[node]++;
	}
	copies_set_partitions(copies, partitions);
}

static void apply_operation(struct copies *copies, uint32_t node, enum resource_deed operation)
{
	switch (operation) {
	case RESOURCE_RUNS:
	case RESOURCE_DEMOTED:
		copies_set_role(copies, node, COPY_SECONDARY);
		break;
	case RESOURCE_PROMOTED:
		copies_set_role(copies, node, COPY_PRIMARY);
		break;
	case RESOURCE_STOPPED:
		copies_set_role(copies, node, COPY_IDLE);
		break;
	default:
		break;
	}
}

void copies_observe(struct copies *copies, const char *resource, const struct world_view *view,
		    const struct observation *observation)
{
	if (observation->time_ns > copies->written_ns) {
		copies_write(copies);
		copies->written_ns = observation->time_ns;
	}
	switch (observation->kind) {
	case OBSERVE_NODE_DOWN:
		copies_set_role(copies, observation->node, COPY_IDLE); /* its writes are already replicated */
		update_partitions(copies, view);
		break;
	case OBSERVE_RING: /* a node that has started is reachable by now */
	case OBSERVE_REACH:
		update_partitions(copies, view);
		break;
	case OBSERVE_RESOURCE:
		if (strcmp(observation->text, resource) == 0)
			apply_operation(copies, observation->node, (enum resource_deed)observation->number);
		break;
	default:
		break;
	}
}

/* ---- queries ---- */

bool copies_is_older(const struct copies *copies, uint32_t node)
{
	for (uint32_t other = 0; other < copies->nodes; other++)
		if (role_of(copies, other) != COPY_IDLE &&
		    partition_of(copies, other) == partition_of(copies, node) && has_more(copies, other, node))
			return true;
	return false;
}

bool copies_find_stale(const struct copies *copies, uint32_t *primary, uint32_t *newer)
{
	for (*primary = 0; *primary < copies->nodes; (*primary)++)
		for (*newer = 0; role_of(copies, *primary) == COPY_PRIMARY && *newer < copies->nodes; (*newer)++)
			if (has_more(copies, *newer, *primary))
				return true;
	return false;
}
