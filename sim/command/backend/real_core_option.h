/* --real-core: corosync's own votequorum in every simulated daemon. Functions return 0, or print an error and return
 * EXIT_USAGE. */
#ifndef SIM_COMMAND_BACKEND_REAL_CORE_OPTION_H
#define SIM_COMMAND_BACKEND_REAL_CORE_OPTION_H

#include <stdio.h>

#include "sim/stage/collect.h"
#include "sim/stage/core_choice.h"
#include "sim/world/real_core/real_core.h"

/* Only loads the build that the option selects. NULL: `error` says why. */
struct real_core_build *real_core_option_load(const char *given, char error[CORE_ERROR_MAX]);
/* Loads the build, and makes it the core of this process. `given` is NULL for the installed one. */
int real_core_option_parse(const char *given);
/* Loads the changed build of --against. */
int real_core_option_against(const char *given);
enum compared_build { BASE_BUILD, CHANGED_BUILD };
struct real_core_build *real_core_option_build(enum compared_build which);
/* Makes one of the two the core of this process. Each of its verdicts is compared with the other build. */
void real_core_option_compare(enum compared_build which);
/* Has each build that was given the calls for extra information? */
bool real_core_option_has_extra_info(void);
/* The command's exit status; or EXIT_USAGE, if a build has needed something that votesim does not provide. */
int real_core_option_finish(int status);
/* For --real, which is an alternative. */
int real_core_option_exclude(void);
/* Leaves out the runs that need the built-in core, as real_corosync_use_for_all() does. */
int real_core_option_select(struct collection *collection, char *const *paths, int path_count);
/* The same for a single scenario. */
int real_core_option_require(const struct scenario *scenario);
/* Prints a line that names the real core; for the built-in one, nothing. */
void real_core_option_print(FILE *to);

#endif
