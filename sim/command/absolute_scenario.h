/*
 * A scenario whose programs and CIB are named from the root: what is written of it works in any folder.
 */
#ifndef SIM_COMMAND_ABSOLUTE_SCENARIO_H
#define SIM_COMMAND_ABSOLUTE_SCENARIO_H

#include "sim/scenario/scenario.h"

struct absolute_scenario {
	struct scenario scenario; /* the other one's, but for what is below */
	struct scenario_pacemaker pacemaker;
	struct scenario_program *programs;
	char *folder, *cib, *agents;
};

void absolute_scenario_init(const struct scenario *scenario, struct absolute_scenario *rooted);
void absolute_scenario_free(struct absolute_scenario *rooted);

#endif
