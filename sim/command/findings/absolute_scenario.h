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
	char *conf; /* for write_notes.conf_path */
};

void absolute_scenario_init(const struct scenario *scenario, struct absolute_scenario *copy);
/*
 * For a file in this directory that can be committed with the original: the paths become relative to the directory,
 * except those that the original has as absolute ones. NULL, or no such directory: they stay.
 */
void absolute_scenario_relate(struct absolute_scenario *copy, const struct scenario *original, const char *directory);
void absolute_scenario_free(struct absolute_scenario *copy);

#endif
