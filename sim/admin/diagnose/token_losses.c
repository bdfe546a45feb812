/* Lost tokens and short pauses that the membership survived. */
#include "sim/admin/diagnose/link_ends.h"

#define REPEATED_RINGS_MIN 4u
#define LONG_TOKEN_MS (30 * SECOND_MS) /* which clouds recommend, and corosync 2 does not log */

static bool is_same_ring_again(const struct log_event *event)
{
	return event->fact->kind == FACT_RING && !event->fact->left.count && !event->fact->joined.count;
}

/* The last of the rings that follow each other without a pause. */
static struct log_event *follow_rings(const struct log_timeline *timeline, struct log_event *ring, uint32_t *count)
{
	int64_t gap_ms = ((int64_t)timeline->token_ms + timeline->consensus_ms) * 5 / 4;
	struct log_event *next;

	for (*count = 1;; ++*count, ring = next) {
		next = next_event(timeline, ring, KIND(FACT_RING), ring->node, ring->ms + gap_ms);
		if (!next || !is_same_ring_again(next))
			return ring;
	}
}

/* One link of several has failed, and knet has changed to another. */
static bool is_link_change(const struct log_timeline *timeline, int64_t begin_ms, int64_t until_ms)
{
	struct link_ends ends = {0};

	EACH_EVENT(timeline, down, KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE), NULL, begin_ms - SECOND_MS,
		   until_ms)
		add_failed_link(timeline, &ends, down);
	return ends.first && timeline->link_count > 1 && !(ends.links & (ends.links - 1));
}

static bool explain_by_links(struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct event_query downs = {KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE), NULL,
					  incident->begin_ms - SECOND_MS, until_ms};
	struct link_ends ends = {0};
	const struct log_event *card = cite_network_card(incident, NULL, until_ms), *up;

	EACH_MATCH(timeline, down, downs)
		add_failed_link(timeline, &ends, down);
	if (!ends.first || is_link_change(timeline, incident->begin_ms, until_ms))
		return false;
	incident_cite(incident, ends.first);
	up = first_event(timeline, KIND(FACT_LINK_UP), ends.first->node, ends.first->ms,
			 until_ms + timeline->consensus_ms);
	if (incident->end_ms == NO_TIME && !up) {
		claim_for_ends(incident, &ends,
			       (struct claim){.id = card ? VARIANT_LINKS_DOWN_AFTER_CARD : VARIANT_LINKS_DOWN});
		timeline_explain(timeline, downs);
		return true;
	}

	/* The error of an estimate would be as large as such a short outage. */
	measure_outage(incident, incident->end_ms == NO_TIME ? up->ms : incident->end_ms);
	claim_for_ends(incident, &ends, (struct claim){.id = VARIANT_BRIEF_OUTAGE});
	if (incident->event->fact->kind == FACT_SILENCE)
		CLAIM(incident, NOTE_TOKEN_MISSING, .ms = incident->event->fact->number);
	if (card)
		note_card_failure(incident, card);
	else if (timeline_has_all_logs(timeline, ends.first->ms))
		CLAIM(incident, NOTE_NO_PAUSE_LOGGED);
	explain_events(timeline, KINDS_LINK, NULL, downs.from_ms, until_ms + timeline->token_ms);
	return true;
}

/* corosync repeats its warning for as long as the same token is missing. Returns the time of the last one. */
static int64_t cite_lasting_silence(const struct log_timeline *timeline, struct incident *incident)
{
	struct log_event *last = NULL;

	EACH_EVENT(timeline, warning, KIND(FACT_SILENCE), incident->event->node, incident->event->ms, NO_TIME) {
		if (token_last_seen_ms(timeline, warning) > incident->begin_ms + SLACK_MS)
			break;
		last = warning->is_explained ? last : warning;
		warning->is_explained = true;
	}
	incident_cite(incident, last);
	return last ? last->ms : incident->event->ms;
}

/* The log shows rings and lost tokens, and goes on without either until long after the warning. */
static bool has_arrived(const struct log_timeline *timeline, const struct log_event *warning, int64_t due_ms)
{
	const uint64_t losses = KIND(FACT_TOKEN) | KIND(FACT_LOST);
	const struct log_event *next =
		next_event(timeline, warning, losses | KIND(FACT_RING) | KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT),
			   warning->node, NO_TIME);

	return warning->node->kinds & KIND(FACT_RING) && next && KIND(next->fact->kind) & losses && next->ms > due_ms;
}

static void explain_token_loss(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, event);
	int64_t change_ms = (int64_t)timeline->token_ms + timeline->consensus_ms, until_ms;
	struct log_event *lost = first_event(timeline, KIND(FACT_TOKEN) | KIND(FACT_LOST), NULL, event->ms,
					     event->ms + timeline->token_ms);
	const struct event_query later = {
		KIND(FACT_RING) | KIND(FACT_TRUNCATED_RING), lost ? lost->node : event->node, event->ms,
		event->ms + (lost ? 2 : 1) * change_ms + (lost && timeline->is_token_assumed ? LONG_TOKEN_MS : 0)};
	struct log_event *ring = event->fact->kind == FACT_RING ? event : timeline_next(timeline, event, later);
	bool is_same = ring && is_same_ring_again(ring), is_bare = ring == event && !lost;
	uint32_t rings = 0;
	const struct log_event *card;
	struct log_event *last = ring ? follow_rings(timeline, ring, &rings) : NULL;

	incident->begin_ms =
		event->fact->kind == FACT_RING ? event->ms - timeline->token_ms : token_last_seen_ms(timeline, event);
	incident->end_ms = ring && ring->fact->kind == FACT_RING ? ring->ms : NO_TIME;
	until_ms = last ? last->ms : event->ms + timeline->token_ms;
	incident_cite(incident, lost ? lost : event);
	if (explain_by_pause(incident, NULL, until_ms) || explain_by_bad_path(incident, until_ms) ||
	    explain_by_links(incident, until_ms)) {
		/* concluded */
	} else if (is_same && rings < REPEATED_RINGS_MIN && (card = cite_network_card(incident, NULL, event->ms))) {
		CLAIM(incident, VARIANT_TOKEN_LOST_AFTER_CARD, .node = card->node);
		note_card_failure(incident, card);
		CLAIM(incident, NOTE_IF_CARD_IS_USED);
	} else if (rings >= REPEATED_RINGS_MIN) {
		incident_add_node(incident, last->node);
		CLAIM(incident, VARIANT_REPEATED_RINGS, .node = last->node, .n = rings);
	} else {
		CLAIM(incident, is_bare                                     ? VARIANT_SAME_RING
				: is_same                                   ? VARIANT_TOKEN_LOST_SAME_RING
				: lost                                      ? VARIANT_TOKEN_LOST
				: has_arrived(timeline, event, later.to_ms) ? VARIANT_TOKEN_ARRIVED_LATE
									    : VARIANT_TOKEN_LATE);
		if (!is_same &&
		    last_event(timeline, KIND(FACT_FENCE_PLANNED), NULL, event->ms - MINUTE_MS, event->ms))
			CLAIM(incident, VARIANT_TOKEN_AFTER_FENCING, .n = lost != NULL);
		CLAIM(incident, NOTE_PAUSE_OR_NETWORK, .n = timeline_has_all_logs(timeline, event->ms));
	}
	explain_events(timeline, KINDS_TOKEN | KIND(FACT_RING), NULL, event->ms, until_ms + SECOND_MS);
	until_ms = cite_lasting_silence(timeline, incident) + (later.to_ms - later.from_ms) + incident->duration_ms;
	if (!ring) /* it comes later after a long silence, and may be only in a paused node's log */
		ring = first_event(timeline, later.kinds, NULL, event->ms + 1, until_ms);
	incident_cite(incident, ring);
	if (is_same && lost && lost->fact->number && incident->cause == CAUSE_TOKEN_LOSS)
		CLAIM(incident, NOTE_TOKEN_TIMEOUT, .ms = lost->fact->number);
	if (!is_bare)
		CLAIM(incident,
		      is_same ? NOTE_SAME_MEMBERS
		      : ring  ? NOTE_NEW_RING
			      : NOTE_NO_NEW_RING,
		      .n = lost != NULL);
}

/* The ring formed again because a node started, whose token the others did not miss. */
static bool follows_a_change(const struct log_timeline *timeline, const struct log_event *ring)
{
	const struct log_event *before =
		last_event(timeline, KIND(FACT_RING) | KIND(FACT_BOOT) | KIND(FACT_RELOAD), NULL,
			   ring->ms - timeline->token_ms - timeline->consensus_ms, ring->ms - 1);
	uint32_t rings;

	(void)follow_rings(timeline, &timeline->events[ring - timeline->events], &rings);
	return before && rings < REPEATED_RINGS_MIN;
}

void find_token_losses(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event) {
		if (event->fact->kind == FACT_SILENCE &&
		    is_link_change(timeline, token_last_seen_ms(timeline, event), event->ms + SECOND_MS))
			continue;
		if (!event->is_explained && (KIND(event->fact->kind) & KINDS_TOKEN ||
					     (is_same_ring_again(event) && !follows_a_change(timeline, event))))
			explain_token_loss(diagnosis, event);
	}
	EACH_LOGGED(timeline, event) {
		struct incident *incident;

		if (event->is_explained || event->fact->kind != FACT_NOT_SCHEDULED)
			continue;
		incident = incident_open(diagnosis, event);
		incident->begin_ms = event->ms - event->fact->number;
		(void)explain_by_pause(incident, event->node, event->ms);
		if (!timeline_has_departure(timeline, incident->begin_ms, event->ms + SLACK_MS))
			CLAIM(incident, NOTE_NOBODY_LEFT);
	}
}
