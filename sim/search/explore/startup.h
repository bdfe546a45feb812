/*
 * Did the daemons, the programs and Pacemaker of a run start? Fault injection around a scenario in which they do not
 * finds nothing, and that is no result.
 */
#ifndef SIM_SEARCH_EXPLORE_STARTUP_H
#define SIM_SEARCH_EXPLORE_STARTUP_H

#include "sim/stage/run.h"

/* For run_watch(); it has no settings. */
extern const struct watcher startup_watcher;

/*
 * Of a run with that watcher: why it could not be executed, or what never started, in one line. Failures that the
 * scenario expects do not count. To be freed; NULL: everything started.
 */
char *startup_error(const struct run_result *result);
/* Whether Pacemaker started a resource in that run. */
bool startup_has_resources(const struct run_result *result);

#endif
