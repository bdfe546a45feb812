/* What the runs have shown of --request and --state together, and its lines of probe's summary. */
#ifndef SIM_PROBE_REQUEST_SUMMARY_H
#define SIM_PROBE_REQUEST_SUMMARY_H

#include "sim/probe/client_scenarios.h"
#include "sim/report/formats/check_account.h"

void request_summary_add(struct request_evidence *total, const struct run_result *result);
void request_summary_print_statistics(FILE *to, const struct request_evidence *total,
				      const struct probed_client *client, const struct check_account *account);
void request_summary_print_limits(FILE *to, const struct request_evidence *total, const struct probed_client *client,
				  const struct cluster_survey *survey, const struct check_account *account);

#endif
