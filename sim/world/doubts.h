/* When each enum doubt begins and ends. */
#ifndef SIM_WORLD_DOUBTS_H
#define SIM_WORLD_DOUBTS_H

#include "sim/world/state.h"

/* It ends when the cluster has settled, unless votequorum remembers what happened meanwhile. */
static inline void doubt_passes(struct world *world, enum doubt doubt)
{
	state_of(world)->races.passing |= DOUBT_BIT(doubt);
}

static inline bool step_restores(const struct step *step)
{
	return step->verb == VERB_HEAL || step->verb == VERB_RESUME ||
	       (step->verb == VERB_LINK && step->link_has_up && step->link_up);
}

static inline bool step_changes_members(const struct step *step)
{
	return step->verb >= VERB_START && step->verb <= VERB_LINK && !step->server &&
	       (step->verb != VERB_LINK || step->link_has_up);
}

static inline bool step_changes_cluster(const struct step *step)
{
	return (step->verb >= VERB_START && step->verb <= VERB_LINK) || step->verb == VERB_RELOAD ||
	       step->verb == VERB_SETEXPECTED || step->verb == VERB_SETVOTES;
}

/* These require a race watcher. */
void doubts_before_action(struct world *world, const struct step *action);
void doubts_step_ends(struct world *world, uint32_t index);

#endif
