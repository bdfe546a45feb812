/*
 * A copy of a scenario with absolute paths for its programs, CIB and agents, so that it can be written to any
 * directory.
 */
#ifndef SIM_COMMAND_FINDINGS_ABSOLUTE_SCENARIO_H
#define SIM_COMMAND_FINDINGS_ABSOLUTE_SCENARIO_H

#include "sim/scenario/scenario.h"

struct absolute_scenario {
	struct scenario scenario; /* shallow copy of the original, pointing to the members below */
	struct scenario_pacemaker pacemaker;
	struct scenario_program *programs;
	char *cib, *agents;
};

void absolute_scenario_init(const struct scenario *scenario, struct absolute_scenario *copy);
void absolute_scenario_free(struct absolute_scenario *copy);

#endif
