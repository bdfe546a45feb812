/* One direction of the link between two machines. It is stored in the block. */
#ifndef SIM_WORLD_LINK_H
#define SIM_WORLD_LINK_H

#include "sim/scenario/scenario.h"

#define PPM 1000000u

struct link {
	uint64_t latency_ns;
	uint32_t loss_ppm;
	uint32_t down; /* bits of enum cut_reason */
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

/* Applies a `link` step. */
static inline void link_set(struct link *link, const struct step *step)
{
	if (step->link_has_loss)
		link->loss_ppm = step->link_loss_ppm;
	if (step->link_has_latency)
		link->latency_ns = step->link_latency_ns;
	if (step->link_has_up)
		link->down = (link->down & (uint32_t)CUT_APART) | (step->link_up ? 0 : CUT_BY_STEP);
}

#endif
