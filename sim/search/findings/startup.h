/*
 * Checks that the daemons, the programs and Pacemaker of a run started. If they did not, fault injection finds
 * nothing, and that must not count as a pass.
 */
#ifndef SIM_SEARCH_FINDINGS_STARTUP_H
#define SIM_SEARCH_FINDINGS_STARTUP_H

#include "sim/stage/run.h"

/* For run_watch(); it has no settings. */
extern const struct watcher startup_watcher;

/*
 * For a run with that watcher: one line on why it could not be executed, or on what never started. Failures that the
 * scenario expects do not count. To be freed; NULL: everything started.
 */
char *startup_error(const struct run_result *result);
/* Whether corosync refused to start on a node where the scenario does not expect that. */
bool startup_was_refused(const struct run_result *result);
/* Whether Pacemaker started a resource in that run. */
bool startup_has_resources(const struct run_result *result);

#endif
