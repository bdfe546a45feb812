/* A congested network shows a different small symptom every few minutes. Together they are one incident. */
#include "sim/admin/diagnose/incident.h"

#define GAP_MS (5 * MINUTE_MS)
#define SYMPTOMS_MIN 3u

static int64_t last_evidence_ms(const struct incident *incident)
{
	return incident->evidence_count ? incident->evidence[incident->evidence_count - 1]->ms : incident->event->ms;
}

/* A failed card, a fencing, and a node that stayed away remain incidents of their own. */
static bool is_symptom(const struct incident *incident)
{
	if (incident_cited(incident, KIND(FACT_NIC_DOWN) | KINDS_FENCE, 0))
		return false;
	if (incident->was_dropped &&
	    (incident->end_ms == NO_TIME || incident->end_ms - incident->begin_ms > MINUTE_MS))
		return false;
	return incident->cause == CAUSE_PACKET_LOSS || incident->cause == CAUSE_TOKEN_LOSS ||
	       incident->cause == CAUSE_NETWORK || incident->cause == CAUSE_LINK_FLAPS;
}

struct congestion {
	uint32_t first, last; /* of the incidents */
	int64_t end_ms;
};

/* A link that flaps for much longer has another cause. */
static bool is_part(const struct congestion *congestion, const struct incident *incident)
{
	return is_symptom(incident) &&
	       (incident->cause != CAUSE_LINK_FLAPS || last_evidence_ms(incident) <= congestion->end_ms + GAP_MS);
}

static struct congestion follow_symptoms(struct incident *const *all, uint32_t count, uint32_t first)
{
	struct congestion congestion = {first, first, all[first]->event->ms};

	for (uint32_t i = first; i < count && all[i]->event->ms <= congestion.end_ms + GAP_MS; i++) {
		int64_t end_ms = all[i]->cause == CAUSE_LINK_FLAPS ? all[i]->event->ms : last_evidence_ms(all[i]);

		if (!is_symptom(all[i]))
			continue;
		congestion.last = i;
		congestion.end_ms = end_ms > congestion.end_ms ? end_ms : congestion.end_ms;
	}
	return congestion;
}

/* Without retransmissions, separate short outages are as likely. */
static bool is_congestion(struct incident *const *all, const struct congestion *congestion)
{
	uint32_t losses = 0, others = 0;

	for (uint32_t i = congestion->first; i <= congestion->last; i++)
		if (is_part(congestion, all[i]))
			++*(all[i]->cause == CAUSE_PACKET_LOSS ? &losses : &others);
	return losses && others && losses + others >= SYMPTOMS_MIN;
}

static void take_over(struct incident *whole, const struct incident *part)
{
	incident_cite(whole, &whole->timeline->events[part->event - whole->timeline->events]);
	if (!part->was_dropped)
		return;
	whole->was_dropped = true;
	for (uint32_t i = 0; i < part->nodes.count; i++)
		ids_add(whole->timeline->record, &whole->nodes, part->nodes.list[i]);
	whole->end_ms = part->end_ms > whole->end_ms ? part->end_ms : whole->end_ms;
}

/* The retransmissions that led to a lost token began before it. */
static int64_t first_symptom_ms(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *retransmit =
		first_event(timeline, KIND(FACT_RETRANSMIT), NULL, event->ms - MINUTE_MS, event->ms);

	return (retransmit ? retransmit : event)->ms;
}

static void join_symptoms(struct diagnosis *diagnosis, struct incident **all, const struct congestion *congestion)
{
	struct incident whole = {.timeline = &diagnosis->timeline, .end_ms = congestion->end_ms}, *first = NULL;
	uint32_t count = 0;

	for (uint32_t i = congestion->first; i <= congestion->last; i++) {
		if (!is_part(congestion, all[i]))
			continue;
		take_over(&whole, all[i]);
		if (count++)
			all[i] = NULL;
		else
			first = all[i];
	}
	if (!first)
		return;
	whole.event = first->event;
	whole.number = first->number;
	whole.begin_ms = first->begin_ms;
	CLAIM(&whole, VARIANT_CONGESTION, .nodes = whole.nodes, .n = count,
	      .ms = congestion->end_ms - first_symptom_ms(whole.timeline, whole.event));
	note_quorum_losses(&whole, whole.begin_ms, whole.end_ms);
	if (!whole.was_dropped &&
	    !timeline_has_departure(&diagnosis->timeline, whole.begin_ms, whole.end_ms + GAP_MS))
		CLAIM(&whole, NOTE_NOBODY_LEFT_MEANWHILE);
	*first = whole;
}

void join_congestion(struct diagnosis *diagnosis, struct incident **all, uint32_t count)
{
	for (uint32_t i = 0; i < count && !diagnosis->timeline.lacks_times; i++) {
		struct congestion congestion;

		if (!is_symptom(all[i]))
			continue;
		congestion = follow_symptoms(all, count, i);
		if (is_congestion(all, &congestion))
			join_symptoms(diagnosis, all, &congestion);
		i = congestion.last;
	}
}
