/* Finds the durations next to that of a timed step with which a claim no longer depends on a race. */
#ifndef SIM_STAGE_RACES_DECIDED_TIMES_H
#define SIM_STAGE_RACES_DECIDED_TIMES_H

#include "sim/stage/races/rerun.h"

struct undecided_claim {
	uint32_t race_step, step; /* It is checked in the second. */
	bool needs_one_course; /* The simulator cannot check it, as it is about programs or is a test's assertion. */
};

/*
 * Returns a clause that names them, which the caller frees; NULL if there are none. The scenario runs without its programs.
 * `work` counts what all searches for one run have cost, and they end at its limit.
 */
char *decided_times_text(const struct rerun_setup *setup, struct undecided_claim claim, uint64_t *work);

#endif
