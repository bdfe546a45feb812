/* run --twice: is a run reproducible? */
#ifndef SIM_STAGE_TWICE_H
#define SIM_STAGE_TWICE_H

#include "sim/stage/run.h"

/* As run_scenario(), and then once more. If any event differs, the result gets a failure that shows the first one. */
void run_scenario_twice(const struct scenario *scenario, const struct run_options *options,
			struct run_result *result);

#endif
