/* What an update keeps or adds, although a run's values alone would drop it. */
#ifndef SIM_WRITING_UPDATE_KEPT_CLAIMS_H
#define SIM_WRITING_UPDATE_KEPT_CLAIMS_H

#include "sim/stage/run.h"
#include "sim/writing/update/observed.h"

/* After a recorded run: makes each `output` unknown whose missing line comes if its step waits. */
void keep_late_lines(struct observed *observed, const struct run_result *result, const struct run_options *options);
/* After all runs of a variant: sets `needs_last`, so that no exact list follows callbacks that no step checks. */
void cover_unknown_callbacks(struct observed *observed);

#endif
