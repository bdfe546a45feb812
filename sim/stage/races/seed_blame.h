#ifndef SIM_STAGE_RACES_SEED_BLAME_H
#define SIM_STAGE_RACES_SEED_BLAME_H

#include "sim/stage/run.h"
#include "sim/stage/races/rerun.h"

/* For a run that has failed with choices drawn from `source`: says in the `why` of its failures which choice is to blame, if any. */
void seed_blame(const struct rerun_setup *setup, struct choice source, struct run_result *result);
/* The same for a run of real daemons that has ended. It runs them again, with fewer of the seed's packet faults. */
void seed_blame_packets(const struct run_options *options, struct run_result *result);

/* Is it a run that seed_blame_programs() can explain? */
bool seed_blame_needs_programs(const struct scenario *scenario, const struct run_options *options);
/*
 * The same with real programs, which it runs again a few times. `recorder` has the cluster's choices of the run, and loses some.
 * It says nothing if the failure needs no race, or also needs the seed's order of threads.
 */
void seed_blame_programs(const struct run_options *options, struct choice_recorder *recorder,
			 struct run_result *result);

#endif
