/* Nodes that have no contact with the quorum device. */
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define DEVICE_START_MS (30 * SECOND_MS) /* for the network to come up; also longer than between two attempts */

/* corosync-qdevice cannot connect while its node starts, and then stops complaining. It does not log its success. */
static bool is_early_attempt(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *start = timeline_last(
		timeline, (struct event_query){KIND(FACT_BOOT), event->node, event->ms - DEVICE_START_MS, event->ms});

	return start && !timeline->lacks_times && event->fact->detail == SIGN_CONNECT_FAILED &&
	       !timeline_first(timeline,
			       (struct event_query){KIND(FACT_DEVICE_LOST), event->node,
						    start->ms + DEVICE_START_MS + 1, start->ms + 10 * MINUTE_MS});
}

static bool has_moved_on(const struct log_timeline *timeline, const struct log_event *attempt)
{
	const struct log_event *last = timeline_last(
		timeline, (struct event_query){KIND(FACT_QUORATE) | KIND(FACT_DEVICE_LOST), attempt->node,
					       attempt->ms, attempt->ms + DEVICE_START_MS});

	return attempt->node->last_ms > attempt->ms + 2 * DEVICE_START_MS ||
	       (last && last->fact->kind == FACT_QUORATE && last->fact->number);
}

void excuse_device_starts(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (struct log_event *event = timeline->events; event < timeline->events + timeline->count; event++)
		if (event->fact->kind == FACT_DEVICE_LOST)
			event->is_explained |= is_early_attempt(timeline, event) && has_moved_on(timeline, event);
}

static void explain_device(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, event);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_DEVICE_LOST, CONFIDENCE_CERTAIN,
			  event->fact->detail == SIGN_CONNECT_FAILED
				  ? "%s could not connect to its quorum device's server"
				  : "%s lost contact with its quorum device or that device's server",
			  timeline_label(timeline, event->node));
	incident->doubt =
		"corosync-qdevice-tool -s on the node, and the log of corosync-qnetd on the server, would show why.";
	if (is_early_attempt(timeline, event)) {
		incident->summary = diagnosis_text(
			diagnosis, "%s while it started, which is harmless if it succeeded later", incident->summary);
		incident->doubt = "corosync-qdevice tries again, and logs no success. corosync-qdevice-tool -s shows "
				  "whether it is connected.";
	}
	for (; event; event = timeline_next(timeline, event,
					    (struct event_query){KIND(FACT_DEVICE_LOST), event->node, event->ms,
								 event->ms + 10 * MINUTE_MS}))
		event->is_explained = true;
}

void find_device_losses(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (struct log_event *event = timeline->events; event < timeline->events + timeline->count; event++)
		if (event->fact->kind == FACT_DEVICE_LOST && !event->is_explained)
			explain_device(diagnosis, event);
}
