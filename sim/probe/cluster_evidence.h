/* What the runs with an instance on every node have shown, and what they have not. */
#ifndef SIM_PROBE_CLUSTER_EVIDENCE_H
#define SIM_PROBE_CLUSTER_EVIDENCE_H

#include "sim/probe/client_scenarios.h"

struct longest_time {
	uint64_t ns;
	const char *scenario; /* NULL: it never occurred */
};

struct cluster_evidence {
	uint32_t runs;
	uint32_t runs_with_holders, runs_with_agree; /* in which these were due */
	uint32_t runs_without_holder;
	struct longest_time failover, overlap;
	struct request_evidence requests;
};

void cluster_evidence_add(struct cluster_evidence *evidence, const struct run_result *result);
/* What the options ask for, but no run has checked. NULL: nothing. */
const char *cluster_evidence_missing(const struct cluster_evidence *evidence, const struct probed_client *client,
				     const struct cluster_survey *survey, bool is_selection);
void cluster_evidence_print(FILE *to, const struct cluster_evidence *evidence, const struct probed_client *client,
			    const struct cluster_survey *survey, const struct client_scenarios *scenarios);

#endif
