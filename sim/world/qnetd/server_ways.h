/*
 * The network between the nodes and the machine of corosync-qnetd, the server of quorum devices: it stands behind the
 * nodes, and steps that name it cut it off. The same for simulated devices, for real ones, and for programs there.
 */
#ifndef SIM_WORLD_QNETD_SERVER_WAYS_H
#define SIM_WORLD_QNETD_SERVER_WAYS_H

#include "sim/world/link.h"
#include "sim/world/observe.h"

enum way_to { TO_SERVER, FROM_SERVER };

struct server_ways {          /* of one node; flat */
	struct link links[2]; /* enum way_to */
	uint64_t is_cut_off;  /* by a partition */
};

/* What a step does to the network; NULL: all is mended. */
void server_ways_change(struct server_ways *ways, uint32_t node_count, const struct network *network,
			const struct step *step);
struct network_way server_way_now(const struct server_ways *ways, enum way_to way, const struct network *network);

static inline bool server_way_carries(const struct server_ways *ways, enum way_to way)
{
	return !ways->is_cut_off && link_is_open(&ways->links[way]);
}

#endif
