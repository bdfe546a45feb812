/*
 * Races of real daemons, as choices. Answer 0 is what the models of totem and knet give by themselves. The races of a
 * lasting cut are asked in component.c, those of quorum devices in qnetd/device_races.c, those of a join with knet in
 * join_races.c, and the others here.
 */
#ifndef SIM_WORLD_RACES_H
#define SIM_WORLD_RACES_H

#include "sim/world/state.h"

#define ANY_NODE (NONE - 1)

/* Returns the answer, below `count`. */
uint32_t race_ask(struct world *world, enum doubt doubt, enum choice_kind kind, uint32_t count);

/* Real daemons may now drop `node`, ANY_NODE or NONE for a moment. may_be_spared: or knet's links may work again at once. */
void race_may_drop(struct world *world, enum doubt doubt, uint32_t node, bool may_be_spared);
/* The same for any node. Real daemons seem settled meanwhile, so it may also happen in a step that begins before until_ns. */
void race_may_drop_until(struct world *world, enum doubt doubt, uint64_t until_ns, bool may_be_spared);
/* Asks what these calls have left open, and ends a drop that has had its effect. True: who reaches whom has changed. */
bool races_decide(struct world *world);
/* EVENT_REJOIN */
void race_end_drop(struct world *world);

/* All members of the ring are back, so long after its token was last seen. True: invert whether they form a new ring. */
bool race_for_token(struct world *world, const struct totem_times *times, uint64_t missed_ns);

uint32_t node_expected_votes(const struct world *world, uint32_t node);
bool ring_expects_different_totals(const struct world *world, uint32_t ring);
void races_ring_begins(struct world *world, uint32_t ring);
/* Asks CHOOSE_TURN. True: the node runs its part of the sync one token rotation later. */
bool race_for_turn(struct world *world, uint32_t node);

/* The node has finished its first sync. True: its boot programs start only when it has joined the others. */
bool race_for_boot(struct world *world, uint32_t node);

/* Around each action of the script, including those that undo a `for`. */
void races_before_action(struct world *world, const struct step *action);
void races_after_action(struct world *world, const struct step *action);
void races_step_begins(struct world *world);

static inline bool race_separates(const struct world *world, uint32_t node, uint32_t other)
{
	const uint32_t dropped = state_of(world)->races.dropped;

	return node != other && (dropped == node + 1 || dropped == other + 1);
}

#endif
