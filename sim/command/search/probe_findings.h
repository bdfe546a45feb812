/* Merges the verdicts of many runs that have one cause, and prints each cause with its shortest scenario. */
#ifndef SIM_COMMAND_SEARCH_PROBE_FINDINGS_H
#define SIM_COMMAND_SEARCH_PROBE_FINDINGS_H

#include "sim/report/words/verdicts.h"

struct probe_findings {
	struct probe_finding *list; /* the caller frees it */
	uint32_t count;
	const struct scenario *plainest; /* the first: nothing fails in it, so no other is a better example */
};

/* The result's scenario must be generated, and outlive the findings. */
void probe_findings_add(struct probe_findings *findings, const struct run_result *result);
void probe_findings_print(struct probe_findings *findings, struct verdicts *verdicts, const char *program);

#endif
