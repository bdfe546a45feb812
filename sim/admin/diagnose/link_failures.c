/* A link that fails, once or again and again, without breaking the ring. */
#include "sim/admin/diagnose/link_ends.h"

#define LINK_GAP_MS (6 * 60 * MINUTE_MS) /* failures of a link that are further apart are separate incidents */
#define RRP_DELAY_MS (10 * SECOND_MS)    /* until corosync 2 has counted enough problems */
#define SCATTERED_PLACES 3u              /* with failures at so many, their network is the common factor */

/* Links with one number that went down at about the same time. */
struct link_failure {
	struct link_ends ends;
	const struct log_node *suspect; /* NULL: several nodes, or a path whose ends both logged it */
	int64_t until_ms;
};

struct link_history { /* of one link number */
	struct link_ends ends;
	uint32_t failures;  /* as the first node that logged one saw them */
	uint32_t bursts;    /* in that node's log: failures to any peer, of which those close in time count once */
	int64_t own_ms;     /* when that node last logged one */
	int64_t longest_ms; /* until it was up again */
	struct log_event *last_down, *last_up;
	struct log_event *other_down; /* to another peer than the first, and not up again */
	struct log_event *latest;     /* the first event of the last failure */
	bool is_scattered;            /* the failures are at many places, and `failures` counts those of all logs */
	bool was_last;                /* once, no other link to the peer was up */
};

static bool was_last_link(const struct log_timeline *timeline, const struct log_event *down)
{
	uint32_t links = down->links_down;

	EACH_EVENT(timeline, event, KIND(FACT_UNREACHABLE), down->node, down->ms, down->ms + SECOND_MS)
		if (event->fact->nodeid == down->fact->nodeid)
			return true;
	/* An excerpt may lack "has no active links". */
	EACH_EVENT(timeline, event, KINDS_LINK, down->node, down->ms - SLACK_MS, down->ms + SLACK_MS)
		if (event->fact->kind == FACT_LINK_DOWN && event->fact->nodeid == down->fact->nodeid)
			links |= LINK_BIT(event);
	return timeline->link_count > 1 && (uint32_t)__builtin_popcount(links) >= timeline->link_count;
}

static void follow_other_peer(struct link_history *history, struct log_event *event)
{
	const struct log_event *down = history->other_down;

	if (event->fact->kind == FACT_LINK_DOWN && !down) {
		history->other_down = event;
	} else if (event->fact->kind == FACT_LINK_UP && down && down->fact->nodeid == event->fact->nodeid) {
		if (event->ms - down->ms > history->longest_ms)
			history->longest_ms = event->ms - down->ms;
		history->other_down = NULL;
	}
}

/* The first log has ended, and that of the other end continues. */
static bool is_seen_later_by_peer(const struct log_event *first, const struct log_event *event)
{
	return event->ms > first->node->last_ms && event->fact->nodeid &&
	       event->fact->nodeid == first->node->nodeid &&
	       (!event->node->nodeid || event->node->nodeid == first->fact->nodeid);
}

static bool is_failure_of_link(const struct log_timeline *timeline, const struct log_event *event, uint32_t number)
{
	return !event->is_explained && event->fact->kind == FACT_LINK_DOWN && event->fact->number == number &&
	       !is_peer_absent(timeline, event, true);
}

static struct log_event *next_link_event(const struct log_timeline *timeline, const struct log_event *event)
{
	return next_event(timeline, event, KINDS_LINK, NULL, event->ms + LINK_GAP_MS);
}

static struct link_failure read_failure(const struct log_timeline *timeline, struct log_event *first)
{
	struct link_failure failure = {.until_ms = first->ms + 2 * (int64_t)timeline->token_ms};
	bool has_second_log = false;

	for (struct log_event *event = first; event && event->ms <= failure.until_ms;
	     event = next_link_event(timeline, event))
		if (is_failure_of_link(timeline, event, first->fact->number)) {
			add_failed_link(timeline, &failure.ends, event);
			has_second_log |= event->node != first->node;
		}
	/* A node whose own link fails loses all its peers, so one that loses a single peer is not the suspect. */
	if (!failure.ends.one || !failure.ends.other)
		failure.suspect = failure.ends.one ? failure.ends.one : failure.ends.other;
	else if (!has_second_log)
		failure.suspect = failure.ends.other;
	return failure;
}

/* Also if either has no known place: corosync 2 names no peer, and a switch fails for several nodes. */
static bool is_same_place(const struct link_failure *one, const struct link_failure *other)
{
	const struct link_ends *a = &one->ends, *b = &other->ends;

	return !a->first->fact->nodeid || (!a->one && !a->other) || (!b->one && !b->other) ||
	       (one->suspect && one->suspect == other->suspect) || (a->one == b->one && a->other == b->other) ||
	       (a->one == b->other && a->other == b->one);
}

/* Returns the number of failures if they are at many places, or else 0. */
static uint32_t count_scattered_failures(const struct log_timeline *timeline, struct log_event *first)
{
	struct link_failure places[SCATTERED_PLACES], failure = {.until_ms = first->ms - 1};
	uint32_t place_count = 0, count = 0;

	for (struct log_event *event = first; event; event = next_link_event(timeline, event)) {
		uint32_t place = 0;

		if (event->ms <= failure.until_ms || !is_failure_of_link(timeline, event, first->fact->number))
			continue;
		failure = read_failure(timeline, event);
		count++;
		while (place < place_count && !is_same_place(&places[place], &failure))
			place++;
		if (place == place_count && place_count < SCATTERED_PLACES)
			places[place_count++] = failure;
	}
	return place_count == SCATTERED_PLACES ? count : 0;
}

static void add_link_event(const struct log_timeline *timeline, struct link_history *history, struct log_event *event)
{
	const struct log_event *first = history->ends.first ? history->ends.first : event;
	const bool is_first_pair = event->node == first->node && event->fact->nodeid == first->fact->nodeid;
	const bool is_down = history->last_down > history->last_up;

	if (event->fact->kind == FACT_LINK_DOWN) {
		add_failed_link(timeline, &history->ends, event);
		history->was_last = history->was_last || was_last_link(timeline, event);
	}
	if (event->fact->kind == FACT_LINK_DOWN && event->node == first->node) {
		history->bursts += event == first || event->ms - history->own_ms > 2 * (int64_t)timeline->token_ms;
		history->own_ms = event->ms;
	}
	if (!is_first_pair && event->node == first->node)
		follow_other_peer(history, event);
	if (is_first_pair && event->fact->kind == FACT_LINK_DOWN &&
	    (!is_down || (event->fact->nodeid && event->ms - history->last_down->ms > SLACK_MS))) {
		history->failures++;
		history->last_down = event;
	} else if ((is_first_pair || is_seen_later_by_peer(first, event)) && event->fact->kind == FACT_LINK_UP &&
		   is_down) {
		history->last_up = event;
		if (event->ms - history->last_down->ms > history->longest_ms)
			history->longest_ms = event->ms - history->last_down->ms;
	}
}

/* Failures of the same link at another place are left for an incident of their own. */
static struct link_history follow_link(const struct log_timeline *timeline, struct log_event *first)
{
	const uint32_t scattered = count_scattered_failures(timeline, first);
	const struct link_failure own = read_failure(timeline, first);
	struct link_failure failure = own;
	struct link_history history = {.latest = first, .is_scattered = scattered != 0};
	bool has_skipped = false;

	for (struct log_event *event = first; event; event = next_link_event(timeline, event)) {
		if (is_failure_of_link(timeline, event, first->fact->number)) {
			if (event->ms > failure.until_ms)
				failure = read_failure(timeline, event);
			if (!scattered && !is_same_place(&own, &failure)) {
				has_skipped = true;
				continue;
			}
			history.latest = failure.ends.first;
			event->is_explained = true;
			add_link_event(timeline, &history, event);
		} else if (event->fact->kind == FACT_LINK_UP && event->fact->number == first->fact->number &&
			   !event->is_explained) {
			event->is_explained = !has_skipped;
			add_link_event(timeline, &history, event);
		}
	}
	if (scattered)
		history.failures = scattered;
	else if (history.bursts > history.failures)
		history.failures = history.bursts;
	return history;
}

/* A log is at one end of all its links, so that node is named without blame. */
static void conclude_scattered(struct incident *incident, const struct link_history *history)
{
	const struct log_node *common = history->ends.one ? history->ends.one : history->ends.other;

	incident_cite(incident, history->latest);
	CLAIM(incident, VARIANT_LINKS_FLAP, .node = common, .n = incident->event->fact->number,
	      .m = history->failures);
	incident_add_node(incident, common);
}

/* Unless another link worked, the lines of knet do not tell a failed link from a failed peer. */
static void conclude_link(struct incident *incident, const struct link_history *history, bool has_other_link)
{
	const struct log_timeline *timeline = incident->timeline;
	const bool is_down = history->last_down > history->last_up;
	const bool is_long = is_down || history->other_down ||
			     history->longest_ms > (int64_t)timeline->token_ms + timeline->consensus_ms;
	struct claim claim = {.id = incident->event->fact->nodeid ? VARIANT_LINK_DOWN : VARIANT_RING_FAULTY,
			      .n = incident->event->fact->number,
			      .m = history->failures,
			      .ms = is_down ? NO_TIME : history->longest_ms};

	if (history->failures > 1)
		claim.id = has_other_link || !is_long ? VARIANT_LINK_FLAPS : VARIANT_LINK_DOWN_OFTEN;
	claim_for_ends(incident, &history->ends, claim);
	if (history->was_last && is_long) {
		incident->cause = CAUSE_UNKNOWN;
		incident->confidence = CONFIDENCE_GUESS;
	} else if (has_other_link) {
		incident->confidence = CONFIDENCE_CERTAIN;
	} else if (history->failures <= 1 && !is_long) {
		incident->cause = CAUSE_NETWORK;
	}
	if (!has_other_link && is_long)
		CLAIM(incident, NOTE_LINK_OR_PEER);
}

static void note_lasting_failure(struct incident *incident, const struct link_history *history)
{
	const bool is_first_down = history->last_down > history->last_up && stays_down(history->last_down, NO_TIME);
	const struct log_event *down = is_first_down ? history->last_down : history->other_down;

	if (is_first_down && !history->is_scattered)
		CLAIM(incident, history->last_up ? NOTE_LINK_DOWN_AT_LAST : NOTE_LINK_STAYS_DOWN);
	else if (down && stays_down(down, NO_TIME))
		CLAIM(incident, NOTE_OTHER_LINK_STAYS_DOWN, .node = history->is_scattered ? down->node : NULL,
		      .n = down->fact->nodeid);
}

void explain_link_failure(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct link_history history = follow_link(timeline, first);
	struct incident *incident = incident_open_at(diagnosis, first);
	const struct log_event *card;
	bool is_rrp = !first->fact->nodeid;
	const int64_t change_ms = (int64_t)timeline->token_ms + timeline->consensus_ms + SLACK_MS;
	const int64_t end_ms =
		history.last_up > history.last_down ? history.last_up->ms : history.last_down->ms + change_ms;
	/* corosync 2 marks a ring as faulty also when a peer falls silent. */
	bool has_other_link =
		!history.was_last && (is_rrp ? !timeline_has_departure(timeline, first->ms, first->ms + change_ms)
					     : timeline->link_count > 1);

	incident->begin_ms -= is_rrp ? RRP_DELAY_MS : 0;
	card = cite_network_card(incident, NULL, first->ms + SLACK_MS);
	if (is_rrp && card && !find_other_card(timeline, card))
		history.ends.one = card->node;

	incident_cite(incident, history.last_down);
	incident_cite(incident, history.last_up);
	if (history.is_scattered)
		conclude_scattered(incident, &history);
	else
		conclude_link(incident, &history, has_other_link);
	if (!timeline_has_departure(timeline, first->ms, end_ms))
		CLAIM(incident, has_other_link ? NOTE_OTHER_LINK_KEPT_ALL : NOTE_NOBODY_LEFT);
	else if (has_other_link)
		CLAIM(incident, NOTE_OTHER_LINK);
	note_lasting_failure(incident, &history);
	if (card) {
		CLAIM(incident, card->fact->detail == SIGN_TAKEN_DOWN ? NOTE_TAKEN_DOWN_THEN : NOTE_CARD_FAILED_THEN,
		      .node = card->node);
		note_card_failure(incident, card);
	} else if (is_rrp || !incident_has(incident, NOTE_LINK_OR_PEER)) {
		CLAIM(incident, is_rrp ? NOTE_SLOW_RING : NOTE_LOST_PING, .n = !has_other_link);
	}
}
