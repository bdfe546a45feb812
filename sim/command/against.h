/* --real=A --against=B: reports the runs whose results differ between two builds of corosync. */
#ifndef SIM_COMMAND_AGAINST_H
#define SIM_COMMAND_AGAINST_H

#include "sim/stage/collect.h"
#include "sim/stage/run.h"

struct against {
	const char *one, *other; /* paths of the two builds */
	uint32_t jobs;
	struct run_options options; /* for both builds */
};

/*
 * Returns the exit status: 1 if a run violates a rule or fails an expectation with only one of the builds; 2 if a run
 * could not be compared, or there are no runs.
 */
int run_against(const struct against *against, const struct collection *collection);

#endif
