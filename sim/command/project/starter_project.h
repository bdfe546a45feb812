/* The files that `votesim init` writes. */
#ifndef SIM_COMMAND_PROJECT_STARTER_PROJECT_H
#define SIM_COMMAND_PROJECT_STARTER_PROJECT_H

#include "sim/probe/role_lines.h"

#define STARTER_DIRECTORY "tests"
#define STARTER_SCENARIO STARTER_DIRECTORY "/quorum.yaml"

struct starter_project {
	const char *const *arguments; /* of the program; NULL: the project has simulated clients */
	struct role_lines role;
	bool expects_lines; /* one instance prints the lines of the role in the scenario, whatever the seed */
};

/* Runs the program, and fills in the rest. */
void starter_observe(struct starter_project *starter, const struct run_options *options, uint32_t jobs);
/* The caller frees these. */
char *starter_project_text(const struct starter_project *starter);
char *starter_scenario_text(const struct starter_project *starter);

#endif
