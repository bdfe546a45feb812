/* votesim explore --real: what becomes of a cluster of real daemons whose nodes die in the midst of a change. */
#ifndef SIM_COMMAND_EXPLORE_REAL_H
#define SIM_COMMAND_EXPLORE_REAL_H

#include <stdint.h>

#include "sim/command/program_options.h"
#include "sim/scenario/scenario.h"

struct explore_real {
	const char *path;                       /* a scenario, or a corosync.conf, which gets a story of its own */
	const struct program_options *programs; /* with the build of corosync */
	const char *folder;                     /* for a scenario of each finding; NULL: the first is printed */
	const char *step;                       /* its number: search there only; NULL: everywhere */
	uint32_t jobs;
};

/* The exit status: 1 when something was found. */
int explore_real(const struct explore_real *command, struct scenario *scenario);

#endif
