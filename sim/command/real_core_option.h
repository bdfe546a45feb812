/* --real-core: corosync's own votequorum in every simulated daemon. Functions return 0, or print an error and return
 * EXIT_USAGE. */
#ifndef SIM_COMMAND_REAL_CORE_OPTION_H
#define SIM_COMMAND_REAL_CORE_OPTION_H

#include <stdio.h>

#include "sim/stage/collect.h"

/* Loads the build, and makes it the core of this process. `given` is NULL for the installed one. */
int real_core_option_parse(const char *given);
/* For --real, which is an alternative. */
int real_core_option_exclude(void);
/* Leaves out the runs that need the built-in core, as real_corosync_use_for_all() does. */
int real_core_option_select(struct collection *collection, char *const *paths, int path_count);
/* The same for a single scenario. */
int real_core_option_require(const struct scenario *scenario);
/* Prints a line that names the real core; for the built-in one, nothing. */
void real_core_option_print(FILE *to);

#endif
