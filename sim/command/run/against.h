/* run --against=B, with --real=A or --real-core=A: runs each scenario with two builds of corosync, and compares them. */
#ifndef SIM_COMMAND_RUN_AGAINST_H
#define SIM_COMMAND_RUN_AGAINST_H

#include "sim/stage/collect.h"
#include "sim/stage/run.h"

/* When the token is lost depends on how long an idle ring has been holding it: up to 0.9 s with four nodes. */
#define AGAINST_MARGIN_NS (1000 * SCENARIO_MS)

struct against {
	const char *base, *changed; /* the daemons; base is NULL with --real-core */
	uint32_t jobs;
	struct run_options options; /* for both builds */
	uint64_t margin_ns;         /* by which the time of an event may differ */
	bool verbose;
};

/*
 * Returns the exit status. 1: the changed build has a finding or a behaviour that is new and not accepted, or a run
 * fails with both builds and is strict or fails on the built-in core too. 2: a run could not be compared.
 */
int run_against(const struct against *against, const struct collection *collection);

#endif
