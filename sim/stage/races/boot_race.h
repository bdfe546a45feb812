/*
 * A boot program may start before its node joins the others, or after that. In the second order a client gets no callback for
 * the join, and never sees its node without quorum.
 *
 * Every run with boot programs meets this race, and the cluster is the same in both orders. So it is no doubt, and needs no
 * trials: the order that a run has not taken is one more outcome for other_outcomes.h.
 */
#ifndef SIM_STAGE_RACES_BOOT_RACE_H
#define SIM_STAGE_RACES_BOOT_RACE_H

#include "sim/stage/inputs.h"
#include "sim/world/race_watcher.h"

/* The order that a run with these inputs has left unchecked. BOOT_ORDER_CHOSEN: there is none. */
enum boot_order boot_race_other_order(const struct scenario *scenario, struct boot_race race,
				      const struct inputs *inputs);
/* Does the scenario select an order by its `choices`? */
bool boot_race_is_pinned(const struct scenario *scenario);
/* The reason for a failure in this order. The caller frees it. */
char *boot_race_describe(const struct scenario *scenario, struct boot_race race, enum boot_order order);

#endif
