/* What the runs with an instance on every node have shown. */
#ifndef SIM_PROBE_CLUSTER_EVIDENCE_H
#define SIM_PROBE_CLUSTER_EVIDENCE_H

#include "sim/probe/client_scenarios.h"
#include "sim/report/formats/check_account.h"

struct longest_time {
	uint64_t ns;
	const char *scenario; /* NULL: it never occurred */
};

struct cluster_evidence {
	uint32_t runs, runs_on_five;
	uint32_t runs_with_holders, runs_with_agree; /* which have tested these */
	uint32_t runs_without_holder, runs_with_burst;
	struct longest_time failover, overlap;
	struct request_evidence requests;
};

void cluster_evidence_add(struct cluster_evidence *evidence, const struct run_result *result);
void cluster_evidence_print_statistics(FILE *to, const struct cluster_evidence *evidence,
				       const struct probed_client *client, const struct check_account *account);

#endif
