/* run --against=B, with --real=A or --real-core=A: reports the runs whose results or timing differ between two builds of corosync. */
#ifndef SIM_COMMAND_RUN_AGAINST_H
#define SIM_COMMAND_RUN_AGAINST_H

#include "sim/stage/collect.h"
#include "sim/stage/run.h"

/* When the token is lost depends on how long an idle ring has been holding it: up to 0.9 s with four nodes. */
#define AGAINST_MARGIN_NS (1000 * SCENARIO_MS)

struct against {
	const char *one, *other; /* paths of the two builds */
	uint32_t jobs;
	struct run_options options; /* for both builds */
	uint64_t margin_ns;         /* by which the time of an event may differ */
};

/*
 * Returns the exit status: 1 if a run violates a rule or fails an expectation with only one of the builds, or its timing differs by more than the margin; 2 if a run
 * could not be compared, or there are no runs.
 */
int run_against(const struct against *against, const struct collection *collection);

#endif
