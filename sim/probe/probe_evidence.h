/* What the runs of probe have shown together. */
#ifndef SIM_PROBE_PROBE_EVIDENCE_H
#define SIM_PROBE_PROBE_EVIDENCE_H

#include "sim/probe/cluster_evidence.h"
#include "sim/judge/claims.h"

struct probe_evidence {
	uint32_t runs_with_claim[CLAIM_KIND_COUNT][64]; /* as tested_entries of struct client_evidence */
	uint32_t runs, runs_with_exit;
	uint32_t runs_giving_up, runs_exiting_zero;
	struct cluster_evidence cluster;
	uint32_t losses, kept_roles;
	uint64_t slowest_release_ns;
	uint32_t quorum_losses; /* of the losses, those in which corosync kept running */
	uint32_t runs_with_client_rules, runs_with_check_exits, runs_with_resume; /* which have tested these */
	uint32_t printed_inactive; /* a bit for each text of --inactive */
	bool has_lasting_quorum;   /* the lone instance's node has kept quorum when all others failed */
	bool serves_without_node, waits_for_node; /* with quorum, while one node has not started yet */
	bool is_interrupted, has_runaway;
};

/* `flags` are those of its situation. */
void probe_evidence_add(struct probe_evidence *evidence, const struct run_result *result, uint32_t flags);
/* The lines of the summary that only -v prints. */
void probe_evidence_print_statistics(FILE *to, const struct probe_evidence *evidence,
				     const struct probed_client *client, const struct check_account *account);
/* What was assumed, and what was not checked. */
void probe_evidence_print_limits(FILE *to, const struct probe_evidence *evidence, const struct probed_client *client,
				 const struct client_survey *survey, const struct check_account *account);

#endif
