/* The `exit` expectation with which a finding's file fails for the exit that was found, and passes once that is fixed. */
#ifndef SIM_SEARCH_SWARM_EXIT_EXPECTATION_H
#define SIM_SEARCH_SWARM_EXIT_EXPECTATION_H

#include "sim/search/swarm/inject.h"

/* The scenario's own steps with a verb, up to this one. A step has the same count with and without injected faults. */
uint32_t count_own_steps(const struct scenario *scenario, uint32_t step);
/* For a FINDING_EXIT. It may add one step. */
void add_exit_expectation(struct inject_scenario *built, const struct inject_baseline *baseline,
			  const struct search_finding *finding);

#endif
