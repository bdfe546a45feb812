/*
 * A finding from a file names a run, but another version of votesim may generate or execute that run differently. So
 * the run is repeated before the report offers it as a reproduction.
 */
#ifndef SIM_SEARCH_SWARM_STORED_FINDINGS_H
#define SIM_SEARCH_SWARM_STORED_FINDINGS_H

#include "sim/search/swarm/swarm.h"

/* Replaces the verdict of each finding of another build by the one that its run has now, or sets is_unreproduced. */
void stored_findings_confirm(const struct swarm_options *options, struct swarm *swarm);
/* For swarm_workload.reproduce: replaces `stored` by the finding of the run that is the same. False: none is. */
bool stored_finding_match(struct search_finding *stored, const struct search_finding *found, uint32_t count);

#endif
