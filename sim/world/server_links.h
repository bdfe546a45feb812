/*
 * The links between each node and the quorum server's machine, which has the index node_count. Simulated quorum devices,
 * real ones and programs on that machine all use this one array in the block.
 */
#ifndef SIM_WORLD_SERVER_LINKS_H
#define SIM_WORLD_SERVER_LINKS_H

#include "sim/world/state.h"

enum server_direction { TO_SERVER, FROM_SERVER };

struct server_links {         /* of one node */
	struct link links[2]; /* by enum server_direction */
	uint64_t is_cut_off;  /* by a partition */
};

/* By node. Exists only if world->server_links_at is not 0. */
static inline struct server_links *server_links_of(const struct world *world)
{
	return (struct server_links *)(void *)(world->block + world->server_links_at);
}

void server_links_apply(struct world *world, const struct step *step);

/* Applies a `link` or `partition` step; NULL heals all links. Does nothing in a world without a quorum server. */
static inline void server_links_change(struct world *world, const struct step *step)
{
	if (world->server_links_at)
		server_links_apply(world, step);
}

static inline bool server_link_is_open(const struct world *world, uint32_t node, enum server_direction direction)
{
	const struct server_links *links = &server_links_of(world)[node];

	return !links->is_cut_off && link_is_open(&links->links[direction]);
}

/* The same link as the network of real programs sees it: 100 % loss does not count as closed there. */
struct network_way server_link_now(const struct world *world, uint32_t node, enum server_direction direction);

#endif
