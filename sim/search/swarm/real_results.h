/* What the two workloads with real programs share: recording the outcome of a run, and grouping the findings. */
#ifndef SIM_SEARCH_SWARM_REAL_RESULTS_H
#define SIM_SEARCH_SWARM_REAL_RESULTS_H

#include "sim/search/swarm/swarm.h"

/* Records the outcome in worker->part, and frees it. False: the run was not executed. */
bool real_outcome_add(struct swarm_worker *worker, const struct run_name *name, struct real_outcome *outcome);
/* For swarm_workload.group. */
uint32_t real_results_group(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results);
/* Sets the texts and sizes of a result whose finding this scenario shows. */
void real_result_describe(struct swarm_result *result, const struct scenario *scenario);
/* The lines of the observation that its title lacks, each after a newline; "" if there are none. */
const char *real_result_details(const struct swarm_result *result);

#endif
