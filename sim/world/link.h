/* One direction of the link between two machines. It is stored in the block. */
#ifndef SIM_WORLD_LINK_H
#define SIM_WORLD_LINK_H

#include "sim/scenario/scenario.h"

#define PPM 1000000u

struct link {
	uint64_t latency_ns;
	uint32_t loss_ppm;
	uint16_t down;       /* bits of enum cut_reason */
	uint16_t down_links; /* a bit for each link number that is down; 0 once all are, and CUT_BY_STEP is set */
};

enum cut_reason {
	CUT_BY_STEP = 1, /* link: {up: false} */
	CUT_APART = 2,   /* a partition with overlapping groups has no group that contains both ends */
};

/* The state before the first step, and after `heal`. */
static inline struct link link_default(const struct network *network)
{
	return (struct link){.latency_ns = network->latency_ns, .loss_ppm = network->loss_ppm};
}

static inline bool link_is_open(const struct link *link)
{
	return !link->down && link->loss_ppm < PPM;
}

/* Applies a `link` step. Loss and latency of a single link are left to knet_links.c and sim/machine/link_faults.c. */
static inline void link_set(struct link *link, const struct step *step, uint32_t link_count)
{
	uint32_t all = (1u << link_count) - 1, down = link->down & CUT_BY_STEP ? all : link->down_links;
	uint32_t changed = step->link_has_number ? 1u << step->link_number : all;

	if (step->link_has_loss && !step->link_has_number)
		link->loss_ppm = step->link_loss_ppm;
	if (step->link_has_latency && !step->link_has_number)
		link->latency_ns = step->link_latency_ns;
	if (!step->link_has_up)
		return;
	down = step->link_up ? down & ~changed : down | changed;
	link->down = (link->down & CUT_APART) | (down == all ? CUT_BY_STEP : 0);
	link->down_links = (uint16_t)(down == all ? 0 : down);
}

#endif
