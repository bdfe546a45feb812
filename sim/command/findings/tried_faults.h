/* Reports which kinds of faults a search has injected into a scenario, in how many runs, and which it has not. */
#ifndef SIM_COMMAND_FINDINGS_TRIED_FAULTS_H
#define SIM_COMMAND_FINDINGS_TRIED_FAULTS_H

#include "sim/base/json_text.h"
#include "sim/search/swarm/swarm.h"

/* Both write nothing for a search that has no counts: one of another workload, or from the file of an older release. */
void tried_faults_print(FILE *to, const struct swarm_options *options, const struct swarm *swarm);
void tried_faults_write_json(struct json *json, const struct swarm_options *options, const struct swarm *swarm);

#endif
