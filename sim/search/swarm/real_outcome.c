#include "sim/search/swarm/real_outcome.h"

#include <string.h>

#include "sim/search/swarm/edge_signatures.h"
#include "sim/world/real/client_protocol.h"

void real_outcome_read(struct real_outcome *outcome, const struct run_result *result,
		       const struct event_steps *events)
{
	outcome->is_executed = !result->not_executed && !result->interrupted;
	if (!outcome->is_executed) {
		(void)snprintf(outcome->error, sizeof outcome->error, "%s", result->stuck ? result->stuck : "");
		return;
	}
	outcome->sometimes = result->sometimes;
	run_findings_collect(&outcome->findings, result);
	/* That a storm has ended the run is no second finding. */
	if (outcome->findings.count == 2 && outcome->findings.list[1].kind == FINDING_UNSETTLED &&
	    strcmp(result->stuck, REAL_STORM_TEXT) == 0)
		outcome->findings.count = 1;
	if (!events)
		return;
	output_signatures_add(&result->inputs, *events, &outcome->seen);
	edge_signatures_add(&result->edges, events->steps_after, events->count, &outcome->seen);
}
