/* The inputs of a run: everything that its real programs did, which is enough to replay it without them. */
#ifndef SIM_STAGE_INPUTS_H
#define SIM_STAGE_INPUTS_H

#include <stdio.h>

#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

struct inputs { /* zeroed before first use */
	uint32_t count, capacity;
	struct input_entry *entries;     /* sorted by query; each owns its data */
	struct anchored_inputs anchored; /* set only for a recording with different timing */
};

void inputs_add(struct inputs *inputs, uint64_t query, uint32_t steps_begun, const struct incoming *incoming);
void inputs_drop_last(struct inputs *inputs);
/* The input that this query returned, or NULL. */
const struct incoming *inputs_find(const struct inputs *inputs, uint64_t query);
void inputs_free(struct inputs *inputs);

/* Replays the inputs, which must outlive the world. */
struct outside inputs_outside(const struct inputs *inputs);

#endif
