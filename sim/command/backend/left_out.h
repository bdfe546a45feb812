/* Runs that a backend cannot perform. Functions return 0, or print the reason and return EXIT_USAGE. */
#ifndef SIM_COMMAND_BACKEND_LEFT_OUT_H
#define SIM_COMMAND_BACKEND_LEFT_OUT_H

#include "sim/stage/collect.h"

struct backend_limits {
	const char *option;
	const char *which_runs; /* completes "skipped 2 runs that ..." */
	/* Why the scenario cannot run, with its position in `at`; NULL if it can. */
	const char *(*find_obstacle)(const struct scenario *scenario, struct position *at);
};

/* Skips those runs. For a file that `paths` names it prints why, and fails if the file has no run left. */
int left_out_select(const struct backend_limits *limits, struct collection *collection, char *const *paths,
		    int path_count);
int left_out_require(const struct backend_limits *limits, const struct scenario *scenario);

#endif
