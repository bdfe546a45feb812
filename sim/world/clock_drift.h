/* Clock drift in the simulated cluster: it scales a node's timers. Real programs get theirs in sim/machine/boots.c. */
#ifndef SIM_WORLD_CLOCK_DRIFT_H
#define SIM_WORLD_CLOCK_DRIFT_H

#include "sim/world/state.h"

/* The virtual time that passes while the node's clock counts this duration, in any unit; rounded up. */
static inline uint64_t drifted(const struct world *world, uint32_t node, uint64_t duration)
{
	return duration_with_drift(duration, node_of(world, node)->drift_ppm);
}

struct totem_times drifted_times(const struct world *world, uint32_t node, struct totem_times times);
/* A `clock` step. corosync uses monotonic clocks, so a jump changes nothing. */
void clock_step(struct world *world, const struct step *step);

#endif
