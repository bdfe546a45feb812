/* The part of probe's summary about --request and --state. */
#ifndef SIM_PROBE_REQUEST_SUMMARY_H
#define SIM_PROBE_REQUEST_SUMMARY_H

#include "sim/probe/client_scenarios.h"

void request_summary_add(struct request_evidence *total, const struct request_evidence *of_run);
/* What these options ask for, but no run has checked. NULL: nothing. */
const char *request_summary_missing(const struct request_evidence *total, const struct probed_client *client);
void request_summary_print(FILE *to, const struct request_evidence *total, const struct probed_client *client,
			   const struct cluster_survey *survey);

#endif
