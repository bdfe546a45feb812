/* Why a resource or a fencing failed, in the words of its agent. */
#include <string.h>

#include "sim/record/diagnose/incident.h"

#define BEFORE_MS (2 * MINUTE_MS) /* from an agent's error until Pacemaker logs the result */
#define AFTER_MS (2 * SECOND_MS)

static bool is_resource_failure(const struct fact *fact)
{
	return fact->detail >= STATEMENT_STOP_FAILED && fact->detail <= STATEMENT_PROBE_FAILED;
}

static bool is_fence_failure(const struct fact *fact)
{
	return fact->kind == FACT_FENCE_FAILED || fact->detail == STATEMENT_FENCE_DEVICE_FAILED ||
	       fact->detail == STATEMENT_UNFENCING_FAILED;
}

static bool is_error_of(const struct log_timeline *timeline, const struct log_event *error,
			const struct fact *failure)
{
	const struct fact *fact = error->fact;
	const struct log_node *place = timeline_node_named(timeline, failure->place);

	if (!fact->reason || is_fence_failure(failure))
		return fact->reason && !fact->name;
	if (!fact->name || strcmp(fact->name, failure->name) != 0)
		return false;
	return fact->place ? fact->detail == failure->detail && strcmp(fact->place, failure->place) == 0
			   : !place || place == error->node;
}

/* The exit reason that Pacemaker repeats, or else the agent's last error. */
static struct log_event *find_error(const struct log_timeline *timeline, const struct log_event *failure)
{
	const struct event_query around = {KIND(FACT_AGENT_ERROR) | KIND(FACT_STATEMENT), NULL,
					   failure->ms - BEFORE_MS, failure->ms + AFTER_MS};
	struct log_event *found = NULL;

	EACH_EVENT(timeline, error, around)
	if (is_error_of(timeline, error, failure->fact) && (!found || !found->fact->place))
		found = error;
	return found;
}

void note_agent_reason(struct incident *incident)
{
	const struct log_event *failure = NULL, *stated = NULL;
	struct log_event *error;

	for (uint32_t i = incident->evidence_count; i-- > 0;) {
		const struct log_event *event = incident->evidence[i];

		if (!is_resource_failure(event->fact) && !is_fence_failure(event->fact))
			continue;
		failure = event;
		stated = event->fact->reason ? event : stated;
	}
	if (!failure)
		return;
	error = stated || incident_has(incident, NOTE_OLD_FAILURE) ? NULL : find_error(incident->timeline, failure);
	incident_cite(incident, error);
	stated = stated ? stated : error;
	if (stated)
		CLAIM(incident,
		      stated->fact->place  ? NOTE_EXIT_REASON
		      : stated->fact->name ? NOTE_AGENT_ERROR
					   : NOTE_FENCE_AGENT_ERROR,
		      .name = stated->fact->reason);
	else if (failure->fact->kind != FACT_FENCE_FAILED && failure->fact->detail != STATEMENT_PROBE_FAILED)
		CLAIM(incident, NOTE_SEE_AGENT);
}
