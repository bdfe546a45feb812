/* Nodes that are stopped at the same moment are one incident, in however many rings they leave. */
#include "sim/admin/diagnose/incident.h"

#define SAME_STOP_MS (2 * SECOND_MS)

static bool belongs_to(const struct incident *whole, const struct incident *part)
{
	return part->is_plain_stop && part->nodes.count == 1 && !ids_have(&whole->nodes, part->nodes.list[0]) &&
	       part->event->ms - whole->event->ms <= SAME_STOP_MS && part->event->ms < whole->end_ms &&
	       (part->end_ms == NO_TIME) == (whole->end_ms == NO_TIME);
}

static void absorb_stop(struct incident *whole, const struct incident *part)
{
	ids_add(whole->timeline->record, &whole->nodes, part->nodes.list[0]);
	EACH_EVIDENCE(part, event)
		incident_cite(whole, event);
	CLAIM(whole, NOTE_SAME_EPISODE, .part = part);
	whole->confidence = part->confidence < whole->confidence ? part->confidence : whole->confidence;
	whole->end_ms = part->end_ms > whole->end_ms ? part->end_ms : whole->end_ms;
	whole->lacks_return |= part->lacks_return;
	/* Those that remain after the last of them decide. */
	if (part->remaining <= whole->remaining) {
		whole->remaining = part->remaining;
		whole->cost_quorum = part->cost_quorum;
	}
}

void join_clean_stops(struct incident **all, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		struct incident *whole = all[i];

		if (!whole || !whole->is_plain_stop)
			continue;
		for (uint32_t k = i + 1; k < count && k <= i + RECENT_INCIDENTS; k++) {
			if (!all[k] || !belongs_to(whole, all[k]))
				continue;
			absorb_stop(whole, all[k]);
			all[k] = NULL;
		}
		if (whole->nodes.count > 1)
			CLAIM(whole, NOTE_STOPPED_TOGETHER, .nodes = whole->nodes, .n = whole->cost_quorum);
		incident_note_absence(whole, NULL);
	}
}
