/* Failed links, retransmissions and small MTUs that the membership survived. */
#include "sim/record/diagnose/link_ends.h"
#include "sim/record/statement.h"

#define SLACK_MS (2 * SECOND_MS)
#define LINK_GAP_MS (6 * 60 * MINUTE_MS) /* failures of a link that are further apart are separate incidents */
#define RETRANSMIT_GAP_MS MINUTE_MS
#define RRP_DELAY_MS (10 * SECOND_MS) /* until corosync 2 has counted enough problems */
#define MTU_GAP_MS (10 * MINUTE_MS)

struct link_history { /* of one link number */
	struct link_ends ends;
	uint32_t failures;  /* as the first node that logged one saw them */
	int64_t longest_ms; /* until it was up again */
	struct log_event *last_down, *last_up;
	struct log_event *other_down; /* to another peer than the first, and not up again */
	bool was_last;                /* once, no other link to the peer was up */
};

static bool was_last_link(const struct log_timeline *timeline, const struct log_event *down)
{
	const struct event_query query = {KIND(FACT_UNREACHABLE), down->node, down->ms, down->ms + SECOND_MS};
	const struct event_query others = {KINDS_LINK, down->node, down->ms - SLACK_MS, down->ms + SLACK_MS};
	uint32_t links = links_down_before(timeline, down);

	EACH_EVENT(timeline, event, query)
	if (event->fact->nodeid == down->fact->nodeid)
		return true;
	/* An excerpt may lack "has no active links". */
	EACH_EVENT(timeline, event, others)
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

static struct link_history follow_link(const struct log_timeline *timeline, struct log_event *first)
{
	struct link_history history = {0};
	int64_t latest_ms = first->ms;

	for (struct log_event *event = first; event;
	     event = timeline_next(timeline, event,
				   (struct event_query){KINDS_LINK, NULL, event->ms, event->ms + LINK_GAP_MS})) {
		bool is_first_pair = event->node == first->node && event->fact->nodeid == first->fact->nodeid;
		bool is_down = history.last_down > history.last_up;

		if (event->is_explained || event->fact->number != first->fact->number ||
		    (event->fact->kind == FACT_LINK_DOWN && is_peer_absent(timeline, event, true)))
			continue;
		event->is_explained = true;
		if (event->fact->kind == FACT_LINK_DOWN) {
			add_failed_link(timeline, &history.ends, event);
			history.was_last = history.was_last || was_last_link(timeline, event);
		}
		if (event->fact->kind == FACT_LINK_DOWN && event->node == first->node) {
			history.failures += !is_first_pair && event->ms - latest_ms > 2 * (int64_t)timeline->token_ms;
			latest_ms = event->ms;
		}
		if (!is_first_pair && event->node == first->node)
			follow_other_peer(&history, event);
		if (is_first_pair && event->fact->kind == FACT_LINK_DOWN &&
		    (!is_down || (event->fact->nodeid && event->ms - history.last_down->ms > SLACK_MS))) {
			history.failures++;
			history.last_down = event;
		} else if ((is_first_pair || is_seen_later_by_peer(first, event)) &&
			   event->fact->kind == FACT_LINK_UP && is_down) {
			history.last_up = event;
			if (event->ms - history.last_down->ms > history.longest_ms)
				history.longest_ms = event->ms - history.last_down->ms;
		}
	}
	return history;
}

/* Unless another link worked, the lines of knet do not tell a failed link from a failed peer. */
static void conclude_link(struct diagnosis *diagnosis, struct incident *incident, const struct link_history *history,
			  bool has_other_link)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const char *ends = name_ends(diagnosis, incident, &history->ends),
		   *longest = timeline_duration(timeline, history->longest_ms);
	uint32_t link = incident->event->fact->number;
	bool is_down = history->last_down > history->last_up, is_timed = !is_down && !timeline->lacks_times;
	bool is_long = is_down || history->other_down ||
		       history->longest_ms > (int64_t)timeline->token_ms + timeline->consensus_ms;
	enum incident_cause cause = history->was_last && is_long ? CAUSE_UNKNOWN
				    : history->failures > 1      ? CAUSE_LINK_FLAPS
				    : has_other_link || is_long  ? CAUSE_LINK_FAILURE
								 : CAUSE_NETWORK;
	enum confidence confidence = has_other_link           ? CONFIDENCE_CERTAIN
				     : cause == CAUSE_UNKNOWN ? CONFIDENCE_GUESS
							      : CONFIDENCE_LIKELY;

	if (history->failures > 1)
		incident_conclude(diagnosis, incident, cause, confidence, "link %u %s %swent down %u times%s%s", link,
				  ends, has_other_link || !is_long ? "flaps: it " : "", history->failures,
				  is_timed ? ", for up to " : "", is_timed ? longest : "");
	else
		incident_conclude(diagnosis, incident, cause, confidence, "link %u %s %s%s%s", link, ends,
				  incident->event->fact->nodeid ? "went down" : "was marked faulty",
				  is_timed ? " for " : "", is_timed ? longest : "");
	if (!has_other_link && is_long)
		incident->doubt = "The network may have failed, or the other node may have been stopped or paused, "
				  "or have crashed. The lines with TOTEM, and the other node's log, would settle it.";
}

static void explain_link(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct link_history history = follow_link(timeline, first);
	struct incident *incident = incident_open(diagnosis, first);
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
	card = cite_network_card(diagnosis, incident, NULL, first->ms + SLACK_MS);
	if (is_rrp && card && !find_other_card(timeline, card))
		history.ends.one = card->node;
	incident_cite(incident, first);
	incident_cite(incident, history.last_down);
	incident_cite(incident, history.last_up);
	conclude_link(diagnosis, incident, &history, has_other_link);
	if (!timeline_has_departure(timeline, first->ms, end_ms))
		incident_note(
			diagnosis, &incident->effects,
			has_other_link
				? "Another link carried the traffic. These logs show no node leaving at that time."
				: "These logs show no node leaving at that time.");
	else if (has_other_link)
		incident_note(diagnosis, &incident->effects, "Another link carried the traffic.");
	if (history.last_down > history.last_up && stays_down(timeline, history.last_down, NO_TIME))
		incident_note(diagnosis, &incident->effects, "%s logs do not show that the link came up again.",
			      history.last_up ? "After the last time, these" : "These");
	else if (history.other_down && stays_down(timeline, history.other_down, NO_TIME))
		incident_note(diagnosis, &incident->effects,
			      "These logs do not show that the link to node %u came up again.",
			      history.other_down->fact->nodeid);
	if (card)
		incident_note(diagnosis, &incident->effects,
			      card->fact->detail == SIGN_TAKEN_DOWN
				      ? "A command such as ifdown took an interface of %s down at that time."
				      : "%s reported a failed interface at that time.",
			      timeline_label(timeline, card->node));
	if (card)
		note_card_failure(timeline, incident, card);
	else if (is_rrp)
		incident->doubt = "A slow or saturated ring, or one with a silent peer, is marked faulty too. The "
				  "kernel's messages and ip -s "
				  "link would tell that from a broken one.";
	else if (!incident->doubt)
		incident->doubt = diagnosis_text(
			diagnosis,
			"By default, one lost ping can take a link down, so a saturated link%s "
			"looks like a broken one. "
			"The kernel's messages, ip -s link and the switch's port counters would tell them apart.",
			has_other_link ? "" : ", or a peer that stalls or restarts,");
}

/* An excerpt may leave out thousands of equal lines. */
static struct log_event *next_retransmit(const struct log_timeline *timeline, const struct log_event *last)
{
	struct log_event *next = timeline_next(
		timeline, last, (struct event_query){KIND(FACT_RETRANSMIT), NULL, last->ms, last->ms + SAME_LIST_MS});

	return next && (next->ms - last->ms <= RETRANSMIT_GAP_MS || is_same_retransmit(last, next)) ? next : NULL;
}

static void explain_retransmits(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *last = first;
	struct incident *incident, probe = {.begin_ms = first->ms};

	for (struct log_event *next = first; next; next = next_retransmit(timeline, last)) {
		last = next;
		last->is_explained = true;
	}
	if (!explain_by_bad_path(diagnosis, &probe, last->ms)) {
		if (find_mtu_trouble(timeline, first->ms - RETRANSMIT_GAP_MS, last->ms + RETRANSMIT_GAP_MS))
			return; /* which accounts for them */
		incident_cite(&probe, first);
		incident_conclude(diagnosis, &probe, CAUSE_PACKET_LOSS, CONFIDENCE_LIKELY,
				  "the network lost a few packets, which corosync sent again");
		probe.is_slight = true;
		probe.doubt = "A node that is briefly too busy looks the same. By themselves, a few such lines are "
			      "harmless.";
	}
	incident = incident_open(diagnosis, first);
	probe.next = incident->next;
	probe.event = first;
	probe.end_ms = last->ms;
	*incident = probe;
	incident_cite(incident, last);
	if (!incident->is_slight)
		incident_note(diagnosis, &incident->effects, "Retransmissions delay everything that uses corosync%s.",
			      timeline->is_proxmox ? ", such as /etc/pve" : "");
}

static void explain_mtu(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = incident_open(diagnosis, event);
	struct link_ends ends = {0};
	bool has_warning = false;

	add_failed_link(&diagnosis->timeline, &ends, event);
	incident_cite(incident, event);
	for (struct log_event *next = event, *last = event; next;
	     next = timeline_next(&diagnosis->timeline, next,
				  (struct event_query){KINDS_MTU, event->node, next->ms, last->ms + MTU_GAP_MS}))
		if (is_mtu_trouble(next) && next->fact->nodeid == event->fact->nodeid) {
			next->is_explained = true;
			has_warning |= next->fact->kind == FACT_MTU_TROUBLE;
			last = next;
		}
	if (!has_warning) {
		incident_conclude(
			diagnosis, incident, CAUSE_MTU, CONFIDENCE_LIKELY,
			"the path %s carries only smaller packets than before: knet lowered its MTU from %u to %u",
			name_ends(diagnosis, incident, &ends), event->fact->other, event->fact->number);
		incident->doubt =
			"That is normal if the MTU of an interface was lowered. Otherwise the path drops large "
			"packets, or lost knet's probes. ip link and ping -M do -s SIZE would settle it.";
		return;
	}
	incident_conclude(diagnosis, incident, CAUSE_MTU, CONFIDENCE_LIKELY,
			  "the path %s drops packets of the size that the interfaces allow",
			  name_ends(diagnosis, incident, &ends));
	incident_note(diagnosis, &incident->effects, "knet continues with smaller packets.");
	incident->doubt = "Packet loss, or a peer that is stopped during knet's probing, gives the same message. "
			  "ping -M do -s SIZE would settle it.";
	incident->remedy = "Give all interfaces and switches on the path the same MTU.";
}

void find_link_trouble(struct diagnosis *diagnosis)
{
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++) {
		struct log_event *event = &diagnosis->timeline.events[i];

		if (event->is_explained)
			continue;
		if (event->fact->kind == FACT_LINK_DOWN && !is_peer_absent(&diagnosis->timeline, event, true))
			explain_link(diagnosis, event);
		else if (is_real_retransmit(&diagnosis->timeline, event))
			explain_retransmits(diagnosis, event);
	}
	/* An absent peer acknowledges no probe of any size. */
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++)
		if (!diagnosis->timeline.events[i].is_explained && is_mtu_trouble(&diagnosis->timeline.events[i]) &&
		    !is_peer_absent(&diagnosis->timeline, &diagnosis->timeline.events[i], false))
			explain_mtu(diagnosis, &diagnosis->timeline.events[i]);
}
