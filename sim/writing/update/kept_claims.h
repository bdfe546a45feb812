/* What an update keeps or adds, although a run's values alone would drop it. */
#ifndef SIM_WRITING_UPDATE_KEPT_CLAIMS_H
#define SIM_WRITING_UPDATE_KEPT_CLAIMS_H

#include "sim/stage/run.h"
#include "sim/writing/update/observed.h"

/* After a recorded run: makes each `output` unknown whose missing line comes if its step waits. */
void keep_late_lines(struct observed *observed, const struct run_result *result, const struct run_options *options);
/* For a variant whose seeds were not sampled: makes the exact lists of joins unknown. */
void distrust_callbacks_of_joins(struct observed *observed, const struct scenario *scenario);
/* After all runs of a variant: sets `needs_last`, so that no exact list follows callbacks that no step checks. */
void cover_unknown_callbacks(struct observed *observed, const struct scenario *scenario);
/* The value of `callbacks_last` or `callbacks_include` that stands for an unknown exact list. NULL: none. */
struct value_tree *substitute_for_callbacks(const struct subject_fact *fact, enum expect_key key);

#endif
