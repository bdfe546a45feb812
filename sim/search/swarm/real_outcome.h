/* What a search keeps of a run with real programs. */
#ifndef SIM_SEARCH_SWARM_REAL_OUTCOME_H
#define SIM_SEARCH_SWARM_REAL_OUTCOME_H

#include "sim/search/findings/run_findings.h"
#include "sim/search/swarm/output_signatures.h"

struct real_outcome { /* zeroed before the run */
	bool is_executed;
	char error[256];   /* why it was not */
	uint32_t features; /* of its findings: see inject_run() */
	struct run_findings findings;
	uint64_t sometimes;      /* as in run_result */
	struct discoveries seen; /* owned; without run numbers */
};

/* Adds to the findings that the outcome already has. events: NULL unless the search learns. */
void real_outcome_read(struct real_outcome *outcome, const struct run_result *result,
		       const struct event_steps *events);

#endif
