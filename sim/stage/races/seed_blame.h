#ifndef SIM_STAGE_SEED_BLAME_H
#define SIM_STAGE_SEED_BLAME_H

#include "sim/stage/run.h"
#include "sim/stage/races/rerun.h"

/* For a run that has failed with choices drawn from `source`: says in the `why` of its failures which choice is to blame, if any. */
void seed_blame(const struct rerun_setup *setup, struct choice source, struct run_result *result);
/* The same for a run of real daemons that has ended. It runs them again, with fewer of the seed's packet faults. */
void seed_blame_packets(const struct run_options *options, struct run_result *result);

#endif
