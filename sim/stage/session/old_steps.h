/* Keeps the scenario of a long session short, by forgetting the steps that can no longer matter. */
#ifndef SIM_STAGE_SESSION_OLD_STEPS_H
#define SIM_STAGE_SESSION_OLD_STEPS_H

#include "sim/scenario/session/open_scenario.h"
#include "sim/stage/run.h"

/* The steps before `first` have begun. Returns the new index of that step. Snapshots of the stage become invalid. */
uint32_t old_steps_forget(struct open_scenario *source, struct run *run, struct run_result *result, uint32_t first);

#endif
