/* Lost tokens and short pauses that the membership survived. */
#include "sim/record/diagnose/link_ends.h"
#include "sim/record/statement.h"

#define SLACK_MS (2 * SECOND_MS)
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
		next = timeline_next(timeline, ring,
				     (struct event_query){KIND(FACT_RING), ring->node, ring->ms, ring->ms + gap_ms});
		if (!next || !is_same_ring_again(next))
			return ring;
	}
}

/* One link of several has failed, and knet has changed to another. */
static bool is_link_change(const struct log_timeline *timeline, int64_t begin_ms, int64_t until_ms)
{
	const struct event_query downs = {KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE), NULL, begin_ms - SECOND_MS,
					  until_ms};
	struct link_ends ends = {0};

	EACH_EVENT(timeline, down, downs)
	add_failed_link(timeline, &ends, down);
	return ends.first && timeline->link_count > 1 && !(ends.links & (ends.links - 1));
}

static bool explain_by_links(struct diagnosis *diagnosis, struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query downs = {KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE), NULL,
					  incident->begin_ms - SECOND_MS, until_ms};
	struct link_ends ends = {0};
	const struct log_event *card = cite_network_card(diagnosis, incident, NULL, until_ms), *up;
	const bool has_card = card != NULL;

	EACH_EVENT(timeline, down, downs)
	add_failed_link(timeline, &ends, down);
	if (!ends.first || is_link_change(timeline, incident->begin_ms, until_ms))
		return false;
	incident_cite(incident, ends.first);
	up = timeline_first(timeline, (struct event_query){KIND(FACT_LINK_UP), ends.first->node, ends.first->ms,
							   until_ms + timeline->consensus_ms});
	if (incident->end_ms == NO_TIME && !up) {
		incident_conclude(diagnosis, incident, has_card ? CAUSE_NETWORK : CAUSE_UNKNOWN,
				  has_card ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS, "the links %s went down: %s",
				  name_ends(diagnosis, incident, &ends),
				  has_card ? "a network interface had failed"
					   : "the network failed, or the other side crashed or hung");
		incident->doubt = "The logs of both sides, with the kernel's messages, would settle it.";
		timeline_explain(timeline, downs);
		return true;
	}

	/* The error of an estimate would be as large as such a short outage. */
	(void)measure_outage(diagnosis, incident, incident->end_ms == NO_TIME ? up->ms : incident->end_ms);
	incident_conclude(diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY, "the network %s failed briefly",
			  name_ends(diagnosis, incident, &ends));
	if (incident->event->fact->kind == FACT_SILENCE)
		incident_note(diagnosis, &incident->effects, "The token was missing for at least %s.",
			      timeline_duration(timeline, incident->event->fact->number));
	if (card)
		note_card_failure(timeline, incident, card);
	else if (timeline_has_all_logs(timeline, ends.first->ms))
		incident->doubt = "No log here reports a pause or a restart, but an excerpt can hide either. "
				  "Otherwise, the switch's log and ip -s link may show which part failed.";
	else
		incident->doubt = "A node that is paused, overloaded or restarted looks the same to the others. The "
				  "logs of all nodes, with the kernel's messages, would settle it.";
	timeline_explain(timeline,
			 (struct event_query){KINDS_LINK, NULL, downs.from_ms, until_ms + timeline->token_ms});
	return true;
}

static void explain_repeated_rings(struct diagnosis *diagnosis, struct incident *incident,
				   const struct log_event *last, uint32_t count)
{
	incident_add_node(diagnosis, incident, last->node);
	incident_conclude(
		diagnosis, incident, CAUSE_ONE_WAY, CONFIDENCE_GUESS,
		"%s formed the same ring %u times in a row: some node hears another, but is not heard by it",
		timeline_label(&diagnosis->timeline, last->node), count);
	incident->doubt = diagnosis_text(
		diagnosis,
		"A firewall that filters one direction, a wrong route, a node that is missing from some "
		"nodelists, or one with a very lossy path does this; that node need not be a member. "
		"%s on every node would show which.",
		timeline_path_check(&diagnosis->timeline));
}

/* corosync repeats its warning for as long as the same token is missing. Returns the time of the last one. */
static int64_t cite_lasting_silence(const struct log_timeline *timeline, struct incident *incident)
{
	const struct event_query later = {KIND(FACT_SILENCE), incident->event->node, incident->event->ms, NO_TIME};
	struct log_event *last = NULL;

	EACH_EVENT(timeline, warning, later)
	{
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
	const struct log_event *next = timeline_next(
		timeline, warning,
		(struct event_query){losses | KIND(FACT_RING) | KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT),
				     warning->node, warning->ms, NO_TIME});

	return warning->node->kinds & KIND(FACT_RING) && next && KIND(next->fact->kind) & losses && next->ms > due_ms;
}

static void explain_token_loss(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, event);
	int64_t change_ms = (int64_t)timeline->token_ms + timeline->consensus_ms, until_ms;
	struct log_event *lost =
		timeline_first(timeline, (struct event_query){KIND(FACT_TOKEN) | KIND(FACT_LOST), NULL, event->ms,
							      event->ms + timeline->token_ms});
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
	if (explain_by_pause(diagnosis, incident, NULL, until_ms) ||
	    explain_by_bad_path(diagnosis, incident, until_ms) || explain_by_links(diagnosis, incident, until_ms)) {
		/* concluded */
	} else if (is_same && rings < REPEATED_RINGS_MIN &&
		   (card = cite_network_card(diagnosis, incident, NULL, event->ms))) {
		incident_conclude(diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY,
				  "the token was lost after a network interface of %s had failed",
				  timeline_label(timeline, card->node));
		note_card_failure(timeline, incident, card);
		incident->doubt = diagnosis_text(
			diagnosis, "That is the cause only if corosync uses this interface. %s", incident->doubt);
	} else if (rings >= REPEATED_RINGS_MIN) {
		explain_repeated_rings(diagnosis, incident, last, rings);
	} else {
		incident_conclude(
			diagnosis, incident, CAUSE_TOKEN_LOSS, CONFIDENCE_GUESS,
			is_bare   ? "the same ring formed again: the network failed for a while, or a "
				    "node was paused, restarted or tried to join"
			: is_same ? "the token was lost, and the same ring formed again: "
				    "the network failed for a while, or a node was paused or restarted"
			: lost    ? "the token was lost: the network failed, or a node was paused or crashed"
			: has_arrived(timeline, event, later.to_ms)
				? "the token was late: the network was slow or failed briefly, or a node was paused "
				  "or overloaded"
				: "the token was late: the network was slow or failed, or a node was paused "
				  "or crashed");
		if (!is_same && timeline_last(timeline, (struct event_query){KIND(FACT_FENCE_PLANNED), NULL,
									     event->ms - MINUTE_MS, event->ms}))
			incident->summary = diagnosis_text(
				diagnosis,
				"the token was %s after a request to fence a node: that node was fenced, "
				"or something else failed",
				lost ? "lost" : "late");
		incident->doubt = diagnosis_text(
			diagnosis, "%s %s",
			timeline_has_all_logs(timeline, event->ms)
				? "A paused node usually logs \"was not scheduled\", and these logs have no such "
				  "line."
				: "The logs of the other nodes for that minute may settle it: a paused node logs "
				  "\"was not scheduled\".",
			timeline_assumes_knet(timeline)
				? "A network failure usually shows as \"link: N is down\" or in the kernel's "
				  "messages."
				: "Without knet, a short network failure often leaves no message: check the "
				  "switch's counters and, with multicast, run omping.");
	}
	timeline_explain(timeline,
			 (struct event_query){KINDS_TOKEN | KIND(FACT_RING), NULL, event->ms, until_ms + SECOND_MS});
	until_ms = cite_lasting_silence(timeline, incident) + (later.to_ms - later.from_ms) + incident->duration_ms;
	if (!ring) /* it comes later after a long silence, and may be only in a paused node's log */
		ring = timeline_first(timeline, (struct event_query){later.kinds, NULL, event->ms + 1, until_ms});
	incident_cite(incident, ring);
	if (is_same && lost && lost->fact->number && incident->cause == CAUSE_TOKEN_LOSS)
		incident_note(diagnosis, &incident->effects, "The token timeout is %s.",
			      timeline_duration(timeline, lost->fact->number));
	if (!is_bare)
		incident_note(diagnosis, &incident->effects, "The token was %s%s.", lost || is_same ? "lost" : "late",
			      is_same ? ", and a ring with the same members formed"
			      : ring  ? ", and a new ring formed"
				      : ". These logs show no new ring");
}

/* The ring formed again because a node started, whose token the others did not miss. */
static bool follows_a_change(const struct log_timeline *timeline, const struct log_event *ring)
{
	const struct log_event *before = timeline_last(
		timeline, (struct event_query){KIND(FACT_RING) | KIND(FACT_BOOT) | KIND(FACT_RELOAD), NULL,
					       ring->ms - timeline->token_ms - timeline->consensus_ms, ring->ms - 1});
	uint32_t rings;

	(void)follow_rings(timeline, &timeline->events[ring - timeline->events], &rings);
	return before && rings < REPEATED_RINGS_MIN;
}

void find_token_losses(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event *event = &timeline->events[i];

		if (event->fact->kind == FACT_SILENCE &&
		    is_link_change(timeline, token_last_seen_ms(timeline, event), event->ms + SECOND_MS))
			continue;
		if (!event->is_explained && (KIND(event->fact->kind) & KINDS_TOKEN ||
					     (is_same_ring_again(event) && !follows_a_change(timeline, event))))
			explain_token_loss(diagnosis, event);
	}
	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event *event = &timeline->events[i];
		struct incident *incident;

		if (event->is_explained || event->fact->kind != FACT_NOT_SCHEDULED)
			continue;
		incident = incident_open(diagnosis, event);
		incident->begin_ms = event->ms - event->fact->number;
		(void)explain_by_pause(diagnosis, incident, event->node, event->ms);
		if (!timeline_has_departure(timeline, incident->begin_ms, event->ms + SLACK_MS))
			incident_note(diagnosis, &incident->effects, "These logs show no node leaving at that time.");
	}
}
