/* Failed links, retransmissions and small MTUs that the membership survived. */
#include "sim/admin/diagnose/link_ends.h"

#define RETRANSMIT_GAP_MS MINUTE_MS
#define MTU_GAP_MS (10 * MINUTE_MS)

/* An excerpt may leave out thousands of equal lines. */
static struct log_event *next_retransmit(const struct log_timeline *timeline, const struct log_event *last)
{
	struct log_event *next = next_event(timeline, last, KIND(FACT_RETRANSMIT), NULL, last->ms + SAME_LIST_MS);

	return next && (next->ms - last->ms <= RETRANSMIT_GAP_MS || is_same_retransmit(last, next)) ? next : NULL;
}

static void explain_retransmits(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *last = first;
	struct incident *incident = incident_open(diagnosis, first);

	for (struct log_event *next = first; next; next = next_retransmit(timeline, last)) {
		last = next;
		last->is_explained = true;
	}
	if (explain_by_bad_path(incident, last->ms)) {
		CLAIM(incident, NOTE_RETRANSMITS_DELAY);
	} else if (find_mtu_trouble(timeline, first->ms - RETRANSMIT_GAP_MS, last->ms + RETRANSMIT_GAP_MS)) {
		diagnosis->latest = incident->next; /* that accounts for them */
		diagnosis->count--;
	} else {
		incident_cite(incident, first);
		CLAIM(incident, VARIANT_FEW_PACKETS_LOST);
	}
	incident->end_ms = incident_cite(incident, last)->ms;
}

static void explain_mtu(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = incident_open_at(diagnosis, event);
	struct link_ends ends = {0};
	bool has_warning = false;

	add_failed_link(&diagnosis->timeline, &ends, event);

	for (struct log_event *next = event, *last = event; next;
	     next = next_event(&diagnosis->timeline, next, KINDS_MTU, event->node, last->ms + MTU_GAP_MS))
		if (is_mtu_trouble(next) && next->fact->nodeid == event->fact->nodeid) {
			next->is_explained = true;
			has_warning |= next->fact->kind == FACT_MTU_TROUBLE;
			last = next;
		}
	claim_for_ends(incident, &ends,
		       (struct claim){.id = has_warning ? VARIANT_MTU_TOO_SMALL : VARIANT_MTU_LOWERED,
				      .n = event->fact->other,
				      .m = event->fact->number});
}

void find_link_trouble(struct diagnosis *diagnosis)
{
	EACH_LOGGED(&diagnosis->timeline, event) {
		if (event->is_explained)
			continue;
		if (event->fact->kind == FACT_LINK_DOWN && !is_peer_absent(&diagnosis->timeline, event, true))
			explain_link_failure(diagnosis, event);
		else if (is_real_retransmit(&diagnosis->timeline, event))
			explain_retransmits(diagnosis, event);
	}
	/* An absent peer acknowledges no probe of any size. */
	EACH_LOGGED(&diagnosis->timeline, event)
		if (!event->is_explained && is_mtu_trouble(event) &&
		    !is_peer_absent(&diagnosis->timeline, event, false))
			explain_mtu(diagnosis, event);
}
