/* When each enum doubt begins and ends. */
#ifndef SIM_WORLD_DOUBTS_H
#define SIM_WORLD_DOUBTS_H

#include "sim/world/state.h"

/* It ends when the cluster has settled, unless votequorum remembers what happened meanwhile. */
static inline void doubt_passes(struct world *world, enum doubt doubt)
{
	state_of(world)->races.passing |= 1u << doubt;
}

/* These require a race watcher. */
void doubts_before_action(struct world *world, const struct step *action);
void doubts_step_ends(struct world *world, uint32_t index);

#endif
