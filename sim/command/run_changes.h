/* run --real-core --against: the changes that pairs of results show, each with the shortest of its scenarios. */
#ifndef SIM_COMMAND_RUN_CHANGES_H
#define SIM_COMMAND_RUN_CHANGES_H

#include "sim/command/build_changes.h"
#include "sim/stage/run.h"

struct run_changes { /* zeroed before first use */
	uint32_t count;
	struct run_change *list;
};

void run_changes_add(struct run_changes *changes, const struct run_result *base, const struct run_result *changed);
/* Also frees them. The scenarios must still exist. */
void run_changes_print(struct run_changes *changes);

#endif
