/* The files that `votesim init` writes. */
#ifndef SIM_COMMAND_PROJECT_STARTER_PROJECT_H
#define SIM_COMMAND_PROJECT_STARTER_PROJECT_H

#include "sim/probe/role_times.h"

#define STARTER_DIRECTORY "tests"
#define STARTER_SCENARIO STARTER_DIRECTORY "/quorum.yaml"
#define STARTER_STEPS 6u

struct starter_project {
	const char *const *arguments; /* of the program; NULL: the project has simulated clients */
	struct role_lines role;
	bool expects_lines; /* one instance prints the lines of the role in the scenario, whatever the seed */
	struct role_times times;
	uint8_t resets[STARTER_STEPS]; /* a bit for each node that has reset itself in that step of the scenario */
};

/* Runs the program, and fills in the rest. */
void starter_observe(struct starter_project *starter, const struct run_options *options, uint32_t jobs);
/* The value of `release_within`, in seconds. */
uint32_t starter_release_s(const struct starter_project *starter);
/* The caller frees these. */
char *starter_project_text(const struct starter_project *starter);
char *starter_scenario_text(const struct starter_project *starter);

#endif
