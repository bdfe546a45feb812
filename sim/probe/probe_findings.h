/* Merges the verdicts of many runs that have one id, and prints each finding with its simplest scenario. */
#ifndef SIM_PROBE_PROBE_FINDINGS_H
#define SIM_PROBE_PROBE_FINDINGS_H

#include "sim/report/formats/results.h"
#include "sim/report/words/verdicts.h"

struct probe_findings {
	struct probe_finding *list; /* the caller frees it */
	uint32_t count, runs_with_warning;
};

/* Marks the duplicates in the results, whose scenarios must be generated. The findings point into them. */
void probe_findings_merge(struct probe_findings *findings, struct results *results);
void probe_findings_print(struct probe_findings *findings, struct verdicts *verdicts, const char *program,
			  bool is_interrupted);

#endif
