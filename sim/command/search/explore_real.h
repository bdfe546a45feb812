/* votesim explore --real: crashes nodes with real daemons in the middle of membership changes. */
#ifndef SIM_COMMAND_SEARCH_EXPLORE_REAL_H
#define SIM_COMMAND_SEARCH_EXPLORE_REAL_H

#include <stdint.h>

#include "sim/command/backend/program_options.h"
#include "sim/judge/known_ids.h"
#include "sim/scenario/scenario.h"

struct explore_real {
	const char *path;                 /* a scenario, or a corosync.conf, for which default steps are generated */
	struct program_options *programs; /* with the build of corosync */
	const char *directory;            /* receives a scenario for each finding; NULL: the first is printed */
	const char *step;                 /* the number of the only step to search; NULL: all steps */
	const struct known_ids *known;    /* these do not set the exit status */
	uint32_t jobs;
};

/* The exit status: 1 when something was found. */
int explore_real(const struct explore_real *command, struct scenario *scenario);

#endif
