/* How long services take to start, stop, and be promoted: outcome->durations. */
#ifndef SIM_SEARCH_OUTAGE_DURATIONS_H
#define SIM_SEARCH_OUTAGE_DURATIONS_H

#include "sim/search/outage/outcome.h"

/*
 * From a file: lines of the user's ("db start 45"), or a pacemaker.log, whatever stands in it besides.
 * Then what the cluster remembered when its CIB was saved, for all that the file does not tell. NULL: no file.
 */
void durations_read(struct reading *reading, struct outcome *outcome, const char *path);

/* How much longer than usual it can take until all that moves together has stopped here and runs there. */
uint32_t durations_more_s(const struct outcome *outcome);

#endif
