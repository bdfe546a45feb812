/* Nodes that are stopped at the same moment are one incident, in however many rings they leave. */
#include "sim/record/diagnose/incident.h"

#define SAME_STOP_MS (2 * SECOND_MS)

static bool belongs_to(const struct incident *whole, const struct incident *part)
{
	return part->is_plain_stop && part->nodes.count == 1 && !ids_have(&whole->nodes, part->nodes.list[0]) &&
	       part->event->ms - whole->event->ms <= SAME_STOP_MS && part->event->ms < whole->end_ms &&
	       (part->end_ms == NO_TIME) == (whole->end_ms == NO_TIME);
}

static void absorb_stop(struct diagnosis *diagnosis, struct incident *whole, const struct incident *part)
{
	struct log_event *events = diagnosis->timeline.events;

	ids_add(diagnosis->timeline.record, &whole->nodes, part->nodes.list[0]);
	for (uint32_t i = 0; i < part->evidence_count; i++)
		incident_cite(whole, &events[part->evidence[i] - events]);
	for (uint32_t i = 0; i < part->effects.count; i++)
		incident_note(diagnosis, &whole->effects, "%s", part->effects.texts[i]);
	whole->confidence = part->confidence < whole->confidence ? part->confidence : whole->confidence;
	whole->end_ms = part->end_ms > whole->end_ms ? part->end_ms : whole->end_ms;
	/* Those that remain after the last of them decide. */
	if (part->remaining <= whole->remaining) {
		whole->remaining = part->remaining;
		whole->cost_quorum = part->cost_quorum;
	}
}

static void conclude_stops(struct diagnosis *diagnosis, struct incident *whole)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const char *who = timeline_labels(timeline, &whole->nodes);

	incident_conclude(diagnosis, whole, CAUSE_CLEAN_STOP, whole->confidence,
			  "corosync on %s was stopped cleanly, at the same moment%s", who,
			  whole->cost_quorum ? "; the rest had too few votes for quorum" : "");
	if (whole->confidence != CONFIDENCE_CERTAIN)
		whole->doubt =
			"This rests on the absence of \"Failed to receive the leave message\", which an excerpt "
			"may have left out. The logs of these nodes would settle it.";
}

void join_clean_stops(struct diagnosis *diagnosis, struct incident **all, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		struct incident *whole = all[i];

		if (!whole || !whole->is_plain_stop)
			continue;
		for (uint32_t k = i + 1; k < count && k <= i + RECENT_INCIDENTS; k++) {
			if (!all[k] || !belongs_to(whole, all[k]))
				continue;
			absorb_stop(diagnosis, whole, all[k]);
			all[k] = NULL;
		}
		if (whole->nodes.count > 1)
			conclude_stops(diagnosis, whole);
		incident_note_absence(diagnosis, whole, timeline_labels(&diagnosis->timeline, &whole->nodes));
	}
}
