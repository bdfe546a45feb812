/* What the runs of probe have shown together, and what they have not. */
#ifndef SIM_PROBE_PROBE_EVIDENCE_H
#define SIM_PROBE_PROBE_EVIDENCE_H

#include "sim/probe/cluster_evidence.h"

struct probe_evidence {
	uint32_t runs, runs_with_exit;
	uint32_t runs_giving_up, runs_exiting_zero;
	struct cluster_evidence cluster;
	uint32_t losses, kept_roles;
	uint64_t slowest_release_ns;
	bool has_lost_quorum, is_interrupted, has_runaway;
};

void probe_evidence_add(struct probe_evidence *evidence, const struct run_result *result);
void probe_evidence_print(FILE *to, const struct probe_evidence *evidence, const struct probed_client *client,
			  const struct client_survey *survey, const struct client_scenarios *scenarios);

#endif
