/* What swarm and explore add to a scenario for real daemons: knet, as real clusters have it, and the built-in workload. */
#ifndef SIM_COMMAND_SEARCH_REAL_SEARCH_H
#define SIM_COMMAND_SEARCH_REAL_SEARCH_H

#include "sim/stage/run.h"

/*
 * Gives the scenario a light workload, unless it has one. If an expectation then fails, the scenario stays as it is, with a
 * note on stderr. Returns whether the workload was added.
 */
bool real_search_prepare(struct scenario *scenario, const struct run_options *options);

#endif
