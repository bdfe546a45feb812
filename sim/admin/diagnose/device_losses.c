/* Nodes that have no contact with the quorum device. */
#include "sim/admin/diagnose/incident.h"

#define DEVICE_START_MS (30 * SECOND_MS) /* for the network to come up; also longer than between two attempts */

/* corosync-qdevice cannot connect while its node starts, and then stops complaining. It does not log its success. */
static bool is_early_attempt(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *start =
		node_state(timeline, STATE_RUNNING, event->node, event->ms - DEVICE_START_MS, event->ms);

	return start && !timeline->lacks_times && event->fact->detail == SIGN_CONNECT_FAILED &&
	       !first_event(timeline, KIND(FACT_DEVICE_LOST), event->node, start->ms + DEVICE_START_MS + 1,
			    start->ms + 10 * MINUTE_MS);
}

static bool has_moved_on(const struct log_timeline *timeline, const struct log_event *attempt)
{
	const struct log_event *last = last_event(timeline, KIND(FACT_QUORATE) | KIND(FACT_DEVICE_LOST),
						  attempt->node, attempt->ms, attempt->ms + DEVICE_START_MS);

	return attempt->node->last_ms > attempt->ms + 2 * DEVICE_START_MS ||
	       (last && last->fact->kind == FACT_QUORATE && last->fact->number);
}

void excuse_device_starts(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event)
		if (event->fact->kind == FACT_DEVICE_LOST)
			event->is_explained |= is_early_attempt(timeline, event) && has_moved_on(timeline, event);
}

static void explain_device(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open_at(diagnosis, event);

	incident_add_node(incident, event->node);
	CLAIM(incident, event->fact->detail == SIGN_CONNECT_FAILED ? VARIANT_DEVICE_UNREACHABLE : VARIANT_DEVICE_LOST,
	      .node = event->node);
	if (is_early_attempt(timeline, event))
		CLAIM(incident, NOTE_DEVICE_AT_START);
	for (; event;
	     event = next_event(timeline, event, KIND(FACT_DEVICE_LOST), event->node, event->ms + 10 * MINUTE_MS))
		event->is_explained = true;
}

void find_device_losses(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event)
		if (event->fact->kind == FACT_DEVICE_LOST && !event->is_explained)
			explain_device(diagnosis, event);
}
