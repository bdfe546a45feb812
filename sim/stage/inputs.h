/*
 * All that real programs did in a run, and at which question of the world: enough to play the run once more
 * without them.
 */
#ifndef SIM_STAGE_INPUTS_H
#define SIM_STAGE_INPUTS_H

#include <stdio.h>

#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

struct inputs { /* zeroed before first use */
	uint32_t count, room;
	struct input_entry *entries;     /* by question; their data are owned */
	struct anchored_inputs anchored; /* of a recording with other timing; else without entries */
};

void inputs_add(struct inputs *inputs, uint64_t question, uint32_t begun, const struct incoming *incoming);
/* What came at that question; NULL: nothing. */
const struct incoming *inputs_find(const struct inputs *inputs, uint64_t question);
void inputs_free(struct inputs *inputs);

/* It outlives what it is handed to. */
struct outside inputs_outside(const struct inputs *inputs);

#endif
