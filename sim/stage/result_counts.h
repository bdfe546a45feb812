/* The counters of a run's result. Nothing else changes `failures`, which decides whether the run has passed. */
#ifndef SIM_STAGE_RESULT_COUNTS_H
#define SIM_STAGE_RESULT_COUNTS_H

#include "sim/stage/run.h"

/* Counts a verdict that verdict_decide() has seen, or that nothing can accept. Keeps it, unless there are too many. */
void run_result_add(struct run_result *result, const struct verdict *verdict);
/* Accepts one of the result's verdicts. */
void run_result_accept(struct run_result *result, struct verdict *verdict, enum acceptance reason);
/* Call it after setting `stuck`. A run that has not ended is one failure, however often this is called. */
void run_result_count_stuck(struct run_result *result);

#endif
