/*
 * Which nodes can reach each other, as bit sets of nodes. They are computed on first use and again after the network
 * has changed. They cover the network only: not which nodes are active, nor which nodelist each has read.
 */
#ifndef SIM_WORLD_NETWORK_H
#define SIM_WORLD_NETWORK_H

#include <string.h>

#include "sim/world/state.h"

/* The rows of each node in world->reach. */
enum reach {
	REACH_GROUP,  /* the nodes in its partition */
	REACH_SENDS,  /* the nodes that receive its packets */
	REACH_MUTUAL, /* those of them whose packets it receives */
	REACH_KINDS,
	/* scratch of component.c: the same, restricted by the nodelists that the daemons have read */
	REACH_SENDS_NOW = REACH_KINDS,
	REACH_MUTUAL_NOW,
	REACH_ROWS
};

/* Single sets that precede the rows; also scratch of component.c. */
enum reach_set {
	SET_CACHED, /* the active nodes for which world->component is valid; empty: it is not */
	SET_ACTIVE,
	SET_COMPONENT,
	SET_REMAINING,
	SET_CLIQUE,
	SET_REST,
	SET_COUNT
};

/* Computes world->reach. */
void reach_compute(const struct world *world);
/* The link between the two nodes has gone up or down. */
void reach_path_changed(struct world *world, uint32_t node, uint32_t other);
/* Is each on the nodelist that the other has read? */
bool nodes_list_each_other(const struct world *world, uint32_t node, uint32_t other);

static inline uint32_t set_words(const struct world *world)
{
	return (world->node_count + 63) / 64;
}

/* Valid only after reach_update(). words: set_words(). */
static inline uint64_t *reach_row(const struct world *world, uint32_t words, enum reach what, uint32_t node)
{
	return world->reach + (SET_COUNT + (size_t)node * REACH_ROWS + what) * words;
}

static inline void reach_update(const struct world *world)
{
	if (!world->is_reach_known)
		reach_compute(world);
}

static inline const uint64_t *reach_of(const struct world *world, enum reach what, uint32_t node)
{
	reach_update(world);
	return reach_row(world, set_words(world), what, node);
}

static inline uint64_t *reach_scratch(const struct world *world, uint32_t words, enum reach_set set)
{
	return world->reach + (size_t)set * words;
}

static inline void reach_forget_components(const struct world *world)
{
	memset(reach_scratch(world, set_words(world), SET_CACHED), 0, set_words(world) * sizeof *world->reach);
}

/* The random part of one packet's latency. */
static inline uint64_t jitter_ns(struct world *world)
{
	uint64_t max_ns = world->scenario->network.jitter_ns;

	return max_ns ? world_pick(world, (uint32_t)max_ns + 1, CHOOSE_JITTER) : 0;
}

/* ---- sets of `words` 64-bit words ---- */

static inline bool set_has(const uint64_t *set, uint32_t node)
{
	return set[node / 64] >> node % 64 & 1;
}

static inline void set_assign(uint64_t *set, uint32_t node, bool is_member)
{
	uint64_t bit = 1ull << node % 64;

	set[node / 64] = is_member ? set[node / 64] | bit : set[node / 64] & ~bit;
}

static inline void set_intersect(uint32_t words, uint64_t *set, const uint64_t *one, const uint64_t *other)
{
	for (uint32_t i = 0; i < words; i++)
		set[i] = one[i] & other[i];
}

static inline void set_subtract(uint32_t words, uint64_t *set, const uint64_t *other)
{
	for (uint32_t i = 0; i < words; i++)
		set[i] &= ~other[i];
}

static inline bool set_equals(uint32_t words, const uint64_t *one, const uint64_t *other)
{
	uint64_t found = 0;

	for (uint32_t i = 0; i < words; i++)
		found |= one[i] ^ other[i];
	return found == 0;
}

static inline bool set_overlaps(uint32_t words, const uint64_t *set, const uint64_t *other)
{
	uint64_t found = 0;

	for (uint32_t i = 0; i < words; i++)
		found |= set[i] & other[i];
	return found != 0;
}

static inline bool set_lacks_any(uint32_t words, const uint64_t *set, const uint64_t *other)
{
	uint64_t found = 0;

	for (uint32_t i = 0; i < words; i++)
		found |= other[i] & ~set[i];
	return found != 0;
}

/* The lowest member that is at least `node`, or NONE. */
static inline uint32_t set_next(uint32_t words, const uint64_t *set, uint32_t node)
{
	for (uint32_t word = node / 64; word < words; node = ++word * 64)
		if (set[word] >> node % 64)
			return node + (uint32_t)__builtin_ctzll(set[word] >> node % 64);
	return NONE;
}

/* Iterates over a set. `break` does not leave this loop. */
#define EACH_IN(words, set, node)                                              \
	for (uint32_t word = 0, node; word < (words); word++)                  \
		for (uint64_t left = (set)[word]; left != 0; left &= left - 1) \
			if (node = word * 64 + (uint32_t)__builtin_ctzll(left), true)

#endif
