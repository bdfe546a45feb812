/* How long the start, stop, promote and demote operations of services take: outcome->durations. */
#ifndef SIM_SEARCH_OUTAGE_DURATIONS_H
#define SIM_SEARCH_OUTAGE_DURATIONS_H

#include "sim/search/outage/outcome.h"

/*
 * Reads `path` (optional), which is either a list of lines such as "db start 45" or a pacemaker.log. The operation
 * history in the CIB supplies what the file does not cover.
 */
void durations_read(struct reading *reading, struct outcome *outcome, const char *path);

/* The extra time, beyond the default durations, that moving the slowest group to another node can take. */
uint32_t durations_extra_s(const struct outcome *outcome);

#endif
