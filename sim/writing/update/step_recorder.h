/* Observes a run, and notes what each step shows at the places where the file expects something. */
#ifndef SIM_WRITING_UPDATE_STEP_RECORDER_H
#define SIM_WRITING_UPDATE_STEP_RECORDER_H

#include "sim/stage/run.h"
#include "sim/writing/update/observed.h"

/*
 * Runs and ends `run`, or gives it up after `event_limit` events. Returns how many steps have ended.
 * The file's expectations are those of variant observed->variant in `set`; the run may have others.
 * `is_example`: for `votesim new`, callbacks get more fields, and paused nodes are left out.
 */
uint32_t record_run(struct run *run, uint64_t event_limit, const struct scenario_set *set, struct observed *observed,
		    bool is_example);

#endif
