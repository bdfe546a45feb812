#include "sim/search/swarm/real_outcome.h"

#include "sim/search/swarm/edge_signatures.h"

void real_outcome_read(struct real_outcome *outcome, const struct run_result *result,
		       const struct event_steps *events)
{
	outcome->is_executed = !result->not_executed && !result->interrupted;
	if (!outcome->is_executed) {
		(void)snprintf(outcome->error, sizeof outcome->error, "%s", result->stuck ? result->stuck : "");
		return;
	}
	run_findings_collect(&outcome->findings, result);
	if (!events)
		return;
	output_signatures_add(&result->inputs, *events, &outcome->seen);
	edge_signatures_add(&result->edges, events->steps_after, events->count, &outcome->seen);
}
