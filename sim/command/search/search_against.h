/* swarm and explore with --against: the same search on each build, with the other as its baseline. */
#ifndef SIM_COMMAND_SEARCH_SEARCH_AGAINST_H
#define SIM_COMMAND_SEARCH_SEARCH_AGAINST_H

#include "sim/command/findings/build_changes.h"
#include "sim/command/search/swarm_output.h"
#include "sim/search/explore/explore.h"

/* These return the exit status. */
int swarm_against(const struct swarm_command *command);

struct explore_against {
	const struct scenario *scenario; /* with the device that its events need */
	void (*search)(void *ctx, struct exploration *exploration);
	void (*print_extent)(void *ctx,
			     const struct exploration *exploration); /* of the search, without a line end */
	void *ctx;
	struct build_changes changes; /* empty, with the settings of the report */
	bool json;
};
int explore_against(const struct explore_against *against);

#endif
