/* The steps of timeline_build() that have files of their own. */
#ifndef SIM_RECORD_DIAGNOSE_TIMELINE_STEPS_H
#define SIM_RECORD_DIAGNOSE_TIMELINE_STEPS_H

#include "sim/record/diagnose/log_timeline.h"

#define CLOCK_TOLERANCE_MS (2 * SECOND_MS)

/* Makes the times of the facts comparable, whatever format each log has. */
void timeline_unify_times(struct log_timeline *timeline);
/* Shifts the events of each node to the clock of one. They must be sorted before, and again afterwards. */
void timeline_align_clocks(struct log_timeline *timeline);
void timeline_infer_timeouts(struct log_timeline *timeline);

#endif
