/* Counts in how many runs each condition of a scenario's `sometimes` was true. */
#ifndef SIM_STAGE_SOMETIMES_TALLY_H
#define SIM_STAGE_SOMETIMES_TALLY_H

#include "sim/scenario/scenario.h"

struct run_result;

struct sometimes_tally {
	uint64_t runs[SOMETIMES_MAX]; /* by condition */
};

/* reached: the bit mask of one run. */
static inline void sometimes_tally_add(struct sometimes_tally *tally, uint64_t reached)
{
	for (; reached; reached &= reached - 1)
		tally->runs[__builtin_ctzll(reached)]++;
}

/* Adds a failure to the last of a scenario's `runs` runs for each condition that none of them has reached. */
void sometimes_fail_unreached(const struct sometimes_tally *tally, uint32_t runs, struct run_result *last);

#endif
