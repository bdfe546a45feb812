/* Why nodes left the membership. A ring shows who left; only a node's own log can show why. */
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define STOP_MS (30 * SECOND_MS)  /* from the start of a clean stop to the ring without the node */
#define RESET_MS (2 * MINUTE_MS)  /* from the decision to reset a node until it is gone */
#define FENCE_MS (10 * MINUTE_MS) /* from the ring until fencing has ended */
#define DEVICE_MS (2 * MINUTE_MS) /* a device that has not complained for so long may be connected again */
#define SLACK_MS (2 * SECOND_MS)
#define LINK_EVENTS_MAX 64u /* that are searched for an earlier failure */
#define KINDS_ALIVE (KINDS_TOKEN | KIND(FACT_RING) | KIND(FACT_LINK_DOWN))
#define KINDS_START (KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT))
#define KINDS_RESET (KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET))

struct departure {
	struct diagnosis *diagnosis;
	const struct log_timeline *timeline;
	struct log_event *ring;
	struct log_event *token; /* the first message that the token is missing; NULL: there is none */
	int64_t begin_ms;        /* when the trouble began */
	struct ids stayed;       /* with the node that logged the ring */
	bool is_clean;           /* those that left said so */
};

static struct log_event *first_of(const struct departure *departure, uint64_t kinds, const struct log_node *node,
				  int64_t from_ms, int64_t to_ms)
{
	return timeline_first(departure->timeline, (struct event_query){kinds, node, from_ms, to_ms});
}

static const char *label(const struct departure *departure, const struct log_node *node)
{
	return timeline_label(departure->timeline, node);
}

/* If the observer's id is not known, that of a node which stayed with it stands for its side. */
static uint32_t own_side_id(const struct departure *departure)
{
	uint32_t nodeid = departure->ring->node->nodeid;

	return nodeid || !departure->stayed.count ? nodeid : departure->stayed.list[0];
}

/* An excerpt may lack the lines about the token and the leave message, and still show a failure. */
static bool shows_failure(const struct departure *departure, int64_t change_ms)
{
	const struct log_event *ring = departure->ring;
	const struct event_query links = {KIND(FACT_UNREACHABLE), ring->node, ring->ms - 2 * change_ms,
					  ring->ms - SLACK_MS};
	const struct event_query fences = {KIND(FACT_FENCE_PLANNED), NULL, ring->ms, ring->ms + STOP_MS};

	EACH_EVENT(departure->timeline, link, links)
	if (ids_have(&ring->fact->left, link->fact->nodeid) &&
	    !first_of(departure, KIND(FACT_RING) | KIND(FACT_LINK_UP), ring->node, link->ms, ring->ms - 1))
		return true;
	EACH_EVENT(departure->timeline, fence, fences)
	if (!fence_reason(fence) || fence_follows_departure(fence))
		return true;
	return false;
}

static struct departure departure_at(struct diagnosis *diagnosis, struct log_event *ring)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	int64_t change_ms = (int64_t)timeline->token_ms + timeline->consensus_ms;
	const struct log_event *before =
		timeline_last(timeline, (struct event_query){KIND(FACT_RING), ring->node, -NO_TIME, ring->ms - 1});
	int64_t from_ms = ring->ms - 2 * change_ms - SLACK_MS;
	struct departure departure = {.diagnosis = diagnosis, .timeline = timeline, .ring = ring};
	const struct fact *fact = ring->fact;

	departure.token = first_of(&departure, KINDS_TOKEN, ring->node,
				   before && before->ms > from_ms ? before->ms : from_ms, ring->ms);
	departure.is_clean = !fact->failed.count && !departure.token && !shows_failure(&departure, change_ms);
	departure.begin_ms = departure.token ? token_last_seen_ms(timeline, departure.token)
					     : ring->ms - (departure.is_clean ? 0 : change_ms);
	for (uint32_t i = 0; i < fact->list.count; i++)
		if (!ids_have(&fact->joined, fact->list.list[i]))
			ids_add(timeline->record, &departure.stayed, fact->list.list[i]);
	return departure;
}

/* ---- what a node's own log shows ---- */

static struct log_event *find_start(const struct departure *departure, const struct log_node *node, int64_t to_ms)
{
	return first_of(departure, KINDS_START, node, departure->begin_ms - SECOND_MS, to_ms);
}

/* It noticed the trouble too, so it was running. */
static struct log_event *find_sign_of_life(const struct departure *departure, const struct log_node *node)
{
	struct log_event *sign =
		first_of(departure, KINDS_ALIVE, node, departure->begin_ms + 1, departure->ring->ms + SLACK_MS);

	return sign && !find_start(departure, node, sign->ms) ? sign : NULL;
}

/* A log without a known id can show the node as a member of the other side of a split. */
static struct log_event *find_other_side(const struct departure *departure, const struct log_node *node)
{
	const struct event_query rings = {KIND(FACT_RING), NULL, departure->begin_ms + 1,
					  departure->ring->ms + departure->timeline->consensus_ms};

	EACH_EVENT(departure->timeline, ring, rings)
	if (!ring->node->nodeid && ids_have(&ring->fact->list, node->nodeid) &&
	    !ids_have(&ring->fact->joined, node->nodeid) && ids_have(&ring->fact->left, own_side_id(departure)) &&
	    !ids_have(&ring->fact->list, own_side_id(departure)))
		return ring;
	return NULL;
}

/* The last event of these kinds shortly before the departure, unless the node has started again since. */
static struct log_event *find_end(const struct departure *departure, const struct log_node *node, uint64_t kinds,
				  int64_t within_ms)
{
	struct log_event *end =
		timeline_last(departure->timeline, (struct event_query){kinds, node, departure->begin_ms - within_ms,
									departure->ring->ms + SLACK_MS});
	const struct log_event *start =
		end ? first_of(departure, KINDS_START, node, end->ms + 1, departure->begin_ms) : NULL;

	return start ? NULL : end;
}

static bool explain_by_own_end(const struct departure *departure, struct incident *incident,
			       const struct log_node *node)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	struct log_event *end;

	if ((end = find_end(departure, node, KINDS_RESET, RESET_MS)) && !find_sign_of_life(departure, node)) {
		incident_conclude(diagnosis, incident, CAUSE_WATCHDOG, CONFIDENCE_CERTAIN,
				  "%s reset itself through %s", label(departure, node),
				  end->fact->kind == FACT_SBD_RESET ? "sbd" : "its watchdog");
	} else if ((end = find_end(departure, node, KIND(FACT_KILLED), SLACK_MS)) &&
		   end->ms < departure->begin_ms + departure->timeline->token_ms) {
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_CERTAIN, "corosync on %s %s",
				  label(departure, node), describe_kill(departure->timeline, end));
		/* The kernel and systemd both log it. */
		EACH_EVENT(departure->timeline, killed,
			   ((struct event_query){KIND(FACT_KILLED), node, end->ms - SLACK_MS, end->ms}))
		incident_cite(incident, killed);
	} else if ((end = find_end(departure, node, KIND(FACT_ENDED), SLACK_MS))) {
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_CERTAIN,
				  "corosync on %s exited with an error", label(departure, node));
	} else if ((end = find_end(departure, node, KIND(FACT_STOPPING) | KIND(FACT_STOPPED) | KIND(FACT_SHUTDOWN),
				   STOP_MS)) &&
		   (departure->is_clean || end->ms < departure->begin_ms + departure->timeline->token_ms)) {
		incident_conclude(diagnosis, incident, CAUSE_CLEAN_STOP, CONFIDENCE_CERTAIN,
				  "corosync on %s was stopped%s", label(departure, node),
				  departure->is_clean ? " cleanly" : ", and its leave message did not arrive");
	} else {
		return false;
	}
	incident_cite(incident, end);
	return true;
}

static bool is_fence_of(const struct departure *departure, const struct log_event *fence, const struct log_node *node)
{
	const struct log_node *target =
		fence->fact->name ? timeline_node_named(departure->timeline, fence->fact->name) : fence->node;

	return target ? target == node
		      : !node->name && node != departure->ring->node && departure->ring->fact->left.count == 1;
}

/* Returns the last thing known of its fencing, or FACT_NONE. */
static enum fact_kind note_fencing(const struct departure *departure, struct incident *incident,
				   struct log_node *node, int64_t from_ms)
{
	const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED),
					  NULL, from_ms, departure->ring->ms + FENCE_MS};
	const struct log_event *last = NULL;
	bool was_decided_before = false; /* while the node was a member */

	EACH_EVENT(departure->timeline, fence, query)
	{
		/* A fencing that has been decided continues, even if the node comes back. */
		bool continues =
			last && (last->fact->kind == FACT_FENCE_PLANNED ||
				 (last->fact->kind == fence->fact->kind && fence->ms - last->ms <= SLACK_MS));

		if (fence->ms - SLACK_MS > incident->end_ms && !continues)
			break;
		if (!is_fence_of(departure, fence, node))
			continue;
		node->name = node->name ? node->name : fence->fact->name;
		fence->is_explained = true;
		was_decided_before |= fence->ms < departure->ring->ms - SLACK_MS;
		if (last && (last->fact->kind == FACT_FENCED || last->fact->kind == fence->fact->kind ||
			     fence->fact->kind == FACT_FENCE_PLANNED))
			continue;
		last = fence;
		incident_cite(incident, fence);
	}
	if (last)
		incident_note(departure->diagnosis, &incident->effects,
			      last->fact->kind == FACT_FENCED ? "%s was fenced."
			      : last->fact->kind == FACT_FENCE_FAILED
				      ? "Fencing %s failed, so its services could not start elsewhere."
				      : "%s was to be fenced; the logs do not show the result.",
			      label(departure, node));
	if (last && last->fact->kind == FACT_FENCED && departure->timeline->cluster_size == 2 &&
	    departure->ring->fact->list.count == 1 && last->node != node && !incident->cost_quorum &&
	    !was_decided_before)
		incident_note(departure->diagnosis, &incident->effects,
			      "%s fenced its peer while alone, so two_node or a quorum device is probably on.",
			      label(departure, last->node));
	if (last && last->fact->kind == FACT_FENCE_FAILED)
		incident->remedy = FENCING_REMEDY;
	return last ? last->fact->kind : FACT_NONE;
}

static bool explain_by_fencing(const struct departure *departure, struct incident *incident, struct log_node *node)
{
	const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), NULL,
					  departure->begin_ms - RESET_MS, departure->begin_ms + SECOND_MS};

	EACH_EVENT(departure->timeline, fence, query)
	{
		const char *reason = fence_reason(fence);
		bool has_failed;

		if (fence_follows_departure(fence) && is_fence_of(departure, fence, node))
			return false;
		if (fence->is_explained || fence->ms > departure->ring->ms - SLACK_MS ||
		    !is_fence_of(departure, fence, node))
			continue;
		incident_cite(incident, fence);
		has_failed = note_fencing(departure, incident, node, fence->ms) == FACT_FENCE_FAILED;
		incident_conclude(
			departure->diagnosis, incident, CAUSE_FENCING,
			has_failed ? CONFIDENCE_GUESS : CONFIDENCE_CERTAIN,
			has_failed ? "%s left after an attempt to fence it, which was reported as failed%s"
				   : "%s was fenced while it was still a member, so corosync is not the cause%s",
			label(departure, node),
			reason ? diagnosis_text(departure->diagnosis, "; Pacemaker's reason: \"%s\"", reason) : "");
		incident->doubt = reason ? NULL
					 : "The scheduler's messages on the node that was Pacemaker's DC give the "
					   "reason, such as a "
					   "resource that failed to stop.";
		if (has_failed)
			incident->doubt =
				"The device may have acted all the same, or the node may have failed or been "
				"reset by hand. The event log of its BMC or hypervisor would settle it.";
		return true;
	}
	return false;
}

/* A ring's sequence number grows by 4, and by one more at the start of a corosync 3. */
static bool has_restarted(const struct departure *departure, const struct log_event *back)
{
	const struct log_event *before =
		back != departure->ring
			? departure->ring
			: timeline_last(departure->timeline,
					(struct event_query){KIND(FACT_RING), back->node, -NO_TIME, back->ms - 1});

	return before && back->fact->seq % 4 != before->fact->seq % 4;
}

static void explain_by_silence(const struct departure *departure, struct incident *incident,
			       const struct log_node *node, const struct log_event *back, bool was_fenced)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	struct log_event *start = find_start(departure, node, back ? back->ms : NO_TIME);
	const char *who = timeline_labels(departure->timeline, &incident->nodes);

	if (was_fenced) { /* which accounts for its restart, and for the end of its log */
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering: it crashed, hung or was cut off", who);
		incident->doubt = diagnosis_text(diagnosis,
						 "These logs cannot tell which. The journal of %s from before the "
						 "fencing (journalctl -b -1 -e) would settle it.",
						 who);
	} else if (start) {
		incident_cite(incident, start);
		incident_conclude(
			diagnosis, incident, CAUSE_CRASH, CONFIDENCE_LIKELY,
			start->fact->kind == FACT_BOOT
				? "%s crashed: corosync started again without having been stopped"
				: "%s crashed, lost power or was reset: it booted without having been shut down",
			who);
		incident->doubt = diagnosis_text(diagnosis,
						 "If it was fenced, its last lines may be lost, and the first cause "
						 "may be another. On %s, journalctl -b -1 -e and the event log of "
						 "its BMC or hypervisor would settle it.",
						 who);
	} else if (back && node->first_ms < departure->begin_ms && node->last_ms >= back->ms - SLACK_MS) {
		incident->duration_ms = outage_duration_ms(departure->timeline, departure->begin_ms, back->ms);
		incident_conclude(diagnosis, incident, CAUSE_PAUSE, CONFIDENCE_LIKELY,
				  "%s stood still: it logged nothing while it was away, and did not restart", who);
		incident->doubt =
			"A suspended virtual machine behaves so. The hypervisor's task log would settle it.";
	} else if (back && has_restarted(departure, back)) {
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_GUESS,
				  "%s stopped answering, and had restarted when it came back", who);
		incident->doubt = diagnosis_text(
			diagnosis,
			"It may have crashed, or have been cut off and then fenced or reset. "
			"The journal of %s from before its restart (journalctl -b -1) would settle it.",
			who);
	} else if (back) {
		incident->duration_ms = outage_duration_ms(departure->timeline, departure->begin_ms, back->ms);
		incident_conclude(diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_GUESS,
				  "%s did not answer for a while: %s cut off or paused", who,
				  incident->nodes.count > 1 ? "they were" : "it was");
		incident->doubt =
			diagnosis_text(diagnosis,
				       "The log of %s would settle it: \"was not scheduled\" means a pause, "
				       "links that go down mean the network, and \"starting up\" means a crash.",
				       who);
	} else if (node->first_ms < departure->begin_ms && node->last_ms <= departure->ring->ms) {
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_GUESS,
				  "%s stopped answering, and its log ends there: it crashed or hung", who);
		incident->doubt = diagnosis_text(
			diagnosis,
			"If the log of %s is incomplete, it may have been cut off. The rest of it would settle that.",
			who);
	} else if (incident->nodes.count > 1) {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering at the same moment: the network split, or they share a host "
				  "or a power supply",
				  who);
		incident->doubt = "These logs cannot tell which. The log of one of them would settle it.";
	} else {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering: it crashed, hung or was cut off", who);
		incident->doubt = diagnosis_text(
			diagnosis, "These logs cannot tell which. The log of %s for that time would settle it.", who);
	}
}

/* ---- the network ---- */

/* A card also loses its link when the machine at the other end of a direct cable goes down. */
static void blame_card(const struct departure *departure, struct incident *incident, const struct log_event *card,
		       bool has_both_sides)
{
	bool hangs = card->fact->detail == SIGN_CARD_HANGS;

	incident->summary = diagnosis_text(departure->diagnosis, "%s after its own network %s", incident->summary,
					   hangs ? "card had stopped sending" : "interface went down");
	if (hangs) {
		incident->doubt =
			"The kernel reports a hang of the card, which usually points to its driver, firmware or "
			"offloading (ethtool -K CARD tso off gso off), rather than to the cable.";
	} else if (!has_both_sides && departure->timeline->cluster_size == 2) {
		incident->confidence = CONFIDENCE_LIKELY;
		incident->doubt = "If a cable connects the two nodes directly, the other node may instead have lost "
				  "power or been reset. Its log would settle it.";
	} else {
		incident->doubt = "The card, its cable and the switch all look the same from here. If other nodes "
				  "lost their links too, it is the switch.";
	}
}

static void explain_by_network(const struct departure *departure, struct incident *incident,
			       const struct log_node *node, bool has_both_sides)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	const struct log_timeline *timeline = departure->timeline;
	const char *who =
		incident->nodes.count ? timeline_labels(timeline, &incident->nodes) : label(departure, node);
	const struct log_event *card =
		cite_network_card(diagnosis, incident, node, departure->begin_ms + timeline->token_ms);
	bool has_card = card != NULL, is_half = 2 * incident->nodes.count == timeline->cluster_size;

	if (!has_card && explain_by_bad_path(diagnosis, incident, departure->begin_ms + timeline->token_ms)) {
		incident->summary = diagnosis_text(diagnosis, "%s lost contact with the others because %s", who,
						   incident->summary);
		return;
	}
	incident->duration_ms = outage_duration_ms(timeline, departure->begin_ms, incident->end_ms);
	incident_cite(incident, first_of(departure, KIND(FACT_LINK_DOWN), node, departure->begin_ms - SECOND_MS,
					 departure->ring->ms));
	incident_conclude(diagnosis, incident, CAUSE_NETWORK,
			  has_card || has_both_sides ? CONFIDENCE_CERTAIN : CONFIDENCE_LIKELY,
			  "%s kept running, but %s cut off from the other %s%s%s", who,
			  incident->nodes.count > 1 ? "were" : "was",
			  timeline->cluster_size - incident->nodes.count > 1 ? "nodes" : "node",
			  incident->duration_ms ? " for about " : "",
			  incident->duration_ms ? timeline_duration(timeline, incident->duration_ms) : "");
	if (has_card) {
		blame_card(departure, incident, card, has_both_sides);
		return;
	}
	if (has_both_sides && is_half)
		incident->summary = diagnosis_text(
			diagnosis, "the network split%s%s: %s and %s kept running, but lost each other",
			incident->duration_ms ? " for about " : "",
			incident->duration_ms ? timeline_duration(timeline, incident->duration_ms) : "", who,
			incident->nodes.count > 1       ? "the other half"
			: node != departure->ring->node ? label(departure, departure->ring->node)
							: "the other node");
	if (!has_both_sides)
		incident->doubt = "All the other nodes may instead have failed at once. The log of any of them would "
				  "settle it.";
	else
		incident->doubt =
			diagnosis_text(diagnosis,
				       "The logs do not show which part of the network failed%s. The kernel's "
				       "messages (journalctl -k) and the switch's log would.",
				       is_half ? ", or on which side" : "");
}

/* ---- effects ---- */

static void note_quorum(const struct departure *departure, struct incident *incident)
{
	const struct event_query query = {KIND(FACT_QUORATE), NULL, departure->ring->ms - SECOND_MS,
					  departure->ring->ms + 30 * SECOND_MS};
	const struct log_node *observer = departure->ring->node;
	struct ids lost = {0};

	incident->remaining = departure->ring->fact->list.count;
	EACH_EVENT(departure->timeline, change, query)
	{
		if (change->fact->number || change->ms > incident->end_ms)
			continue;
		if (!lost.count)
			incident_cite(incident, change);
		if (!change->node->nodeid && (change->node == observer || change->node->name))
			incident_note(departure->diagnosis, &incident->effects, "%s lost quorum.",
				      change->node->name ? change->node->name : "This node");
		if (!change->node->nodeid) {
			incident->cost_quorum |= change->node == observer && own_side_id(departure) &&
						 !ids_have(&incident->nodes, own_side_id(departure));
			continue;
		}
		ids_add(departure->timeline->record, &lost, change->node->nodeid);
		incident->cost_quorum |= !ids_have(&incident->nodes, change->node->nodeid);
	}
	if (lost.count)
		incident_note(departure->diagnosis, &incident->effects, "%s lost quorum.",
			      timeline_labels(departure->timeline, &lost));
}

/* Of two equal sides that both kept running, neither is the one that left. */
static bool is_even_split(const struct departure *departure, const struct incident *incident)
{
	return 2 * departure->ring->fact->left.count == departure->timeline->cluster_size &&
	       (incident->cause == CAUSE_FENCE_RACE ||
		(incident->cause == CAUSE_NETWORK && incident->confidence != CONFIDENCE_GUESS));
}

static void note_separation(const struct departure *departure, struct incident *incident,
			    const struct log_event *back)
{
	if (!back)
		incident_note(departure->diagnosis, &incident->effects,
			      "The two sides are still apart when the logs end.");
	else if (back == departure->ring || departure->timeline->lacks_times)
		incident_note(departure->diagnosis, &incident->effects, "The two sides formed one ring again.");
	else
		incident_note(departure->diagnosis, &incident->effects,
			      "The two sides formed one ring again %s later.",
			      timeline_duration(departure->timeline, back->ms - departure->ring->ms));
}

static void note_absence(const struct departure *departure, struct incident *incident, const struct log_node *node,
			 const struct log_event *back)
{
	const struct log_timeline *timeline = departure->timeline;
	bool is_one = incident->nodes.count < 2;
	const char *who = is_one ? label(departure, node) : timeline_labels(timeline, &incident->nodes);

	if (is_even_split(departure, incident))
		note_separation(departure, incident, back);
	else if (back == departure->ring)
		incident_note(departure->diagnosis, &incident->effects,
			      "%s dropped out of the membership, and rejoined.", who);
	else if (!back)
		incident_note(departure->diagnosis, &incident->effects,
			      "%s left the membership, and %s not back when the logs end.", who,
			      is_one ? "is" : "are");
	else if (timeline->lacks_times)
		incident_note(departure->diagnosis, &incident->effects, "%s left the membership, and rejoined later.",
			      who);
	else
		incident_note(departure->diagnosis, &incident->effects,
			      "%s left the membership, and rejoined %s later.", who,
			      timeline_duration(timeline, back->ms - departure->ring->ms));
}

/* What the other logs say about the same absence is no incident of its own. */
static void explain_absence(const struct departure *departure, const struct incident *incident,
			    const struct log_node *node)
{
	const struct log_timeline *timeline = departure->timeline;
	int64_t end_ms = incident->end_ms == NO_TIME ? NO_TIME : incident->end_ms + SLACK_MS;
	const struct event_query links = {KINDS_LINK, NULL, departure->begin_ms - SLACK_MS,
					  end_ms == NO_TIME ? end_ms : end_ms + timeline->token_ms};

	timeline_explain(timeline, (struct event_query){KINDS_TOKEN | KIND(FACT_RETRANSMIT), NULL,
							departure->begin_ms, departure->ring->ms + SECOND_MS});
	timeline_explain(timeline, (struct event_query){KINDS_TOKEN | KIND(FACT_RING) | KIND(FACT_PROCESS_PAUSE),
							node, departure->begin_ms, end_ms});
	EACH_EVENT(timeline, link, links)
	link->is_explained |= link->node == node || ids_have(&incident->nodes, link->node->nodeid) ||
			      ids_have(&incident->nodes, link->fact->nodeid);
}

/* ---- one ring ---- */

/* The first ring of the observer in which the two sides are together again. */
static struct log_event *find_return(const struct departure *departure, uint32_t nodeid)
{
	const struct event_query query = {KIND(FACT_RING), departure->ring->node, departure->ring->ms, NO_TIME};

	EACH_EVENT(departure->timeline, ring, query)
	if (ring >= departure->ring && ids_have(&ring->fact->joined, nodeid))
		return ring;
	return NULL;
}

/* One log needs no allowance for clocks: a node that it shows back, and then leaving, has left twice. */
static bool was_back_since(const struct departure *departure, const struct incident *incident, uint32_t nodeid)
{
	const struct event_query query = {KIND(FACT_RING), departure->ring->node, incident->event->ms,
					  departure->ring->ms};

	if (!departure->is_clean || incident->event->node != departure->ring->node)
		return false;
	EACH_EVENT(departure->timeline, ring, query)
	if (ring > incident->event && ring < departure->ring && ids_have(&ring->fact->joined, nodeid))
		return true;
	return false;
}

static bool is_covered(const struct departure *departure, uint32_t nodeid)
{
	const struct incident *incident = departure->diagnosis->latest;

	for (uint32_t i = 0; incident && i < RECENT_INCIDENTS; i++, incident = incident->next)
		if (incident->was_dropped && ids_have(&incident->nodes, nodeid) &&
		    incident->begin_ms <= departure->ring->ms + SLACK_MS &&
		    departure->ring->ms <= (incident->end_ms == NO_TIME ? incident->event->ms + STOP_MS
									: incident->end_ms + SECOND_MS) &&
		    (incident->end_ms == NO_TIME || departure->begin_ms < incident->end_ms - SECOND_MS ||
		     departure->is_clean) &&
		    !was_back_since(departure, incident, nodeid))
			return true;
	return false;
}

static struct incident *open_departure(const struct departure *departure, const struct log_event *back)
{
	struct incident *incident = incident_open(departure->diagnosis, departure->ring);

	incident->begin_ms = departure->begin_ms;
	incident->end_ms = back ? back->ms : NO_TIME;
	incident->was_dropped = true;
	incident_cite(incident, departure->token);
	incident_cite(incident, departure->ring);
	return incident;
}

/* Those of the nodes that left which then formed a ring with this one. */
static void add_companions(const struct departure *departure, struct incident *incident, const struct log_node *node)
{
	const struct log_event *ring =
		first_of(departure, KIND(FACT_RING), node, departure->begin_ms + 1, departure->ring->ms + SLACK_MS);

	for (uint32_t i = 0; ring && i < ring->fact->list.count; i++)
		if (ids_have(&departure->ring->fact->left, ring->fact->list.list[i]) &&
		    !ids_have(&ring->fact->joined, ring->fact->list.list[i]))
			incident_add_node(departure->diagnosis, incident,
					  timeline_node(departure->timeline, ring->fact->list.list[i]));
}

/* Nodes without a log that leave and return together have one cause. */
static void add_silent_companions(const struct departure *departure, struct incident *incident,
				  const struct log_node *node, const struct log_event *back)
{
	const struct ids *left = &departure->ring->fact->left;

	for (uint32_t i = 0; !node->path && !departure->is_clean && i < left->count; i++) {
		const struct log_node *other = timeline_node(departure->timeline, left->list[i]);

		if (!other->path && find_return(departure, other->nodeid) == back &&
		    !is_covered(departure, other->nodeid))
			incident_add_node(departure->diagnosis, incident, other);
	}
}

static struct log_event *find_stop_notice(const struct departure *departure, const struct log_node *node)
{
	const struct event_query query = {KIND(FACT_PEER_STOPPED), NULL, departure->begin_ms - STOP_MS,
					  departure->ring->ms};

	EACH_EVENT(departure->timeline, notice, query)
	if (notice->fact->nodeid == node->nodeid)
		return notice;
	return NULL;
}

static bool has_just_joined(const struct departure *departure, const struct log_node *node)
{
	const struct log_event *ring = departure->ring, *before = first_of(departure, KIND(FACT_RING), ring->node,
									   ring->ms - SLACK_MS, ring->ms);

	return before < ring && ids_have(&before->fact->joined, node->nodeid) &&
	       !ids_have(&before->fact->left, node->nodeid);
}

/* An excerpt of the paused node's log may be too short to show its id. */
static bool explain_by_nameless_pause(const struct departure *departure, struct incident *incident,
				      struct log_node *node)
{
	const struct event_query query = {KIND(FACT_NOT_SCHEDULED), NULL, departure->begin_ms,
					  departure->ring->ms + FENCE_MS};

	EACH_EVENT(departure->timeline, pause, query)
	if (!node->path && departure->ring->fact->left.count == 1 && !pause->node->nodeid &&
	    pause->node != departure->ring->node &&
	    explain_by_pause(departure->diagnosis, incident, pause->node, departure->ring->ms)) {
		incident->confidence = CONFIDENCE_LIKELY;
		return true;
	}
	return false;
}

/* The node that had left then fenced the observer, so it was running. */
static bool explain_by_lost_race(const struct departure *departure, struct incident *incident,
				 const struct log_node *node)
{
	const struct log_event *ring = departure->ring;
	const struct event_query query = {KIND(FACT_FENCED), ring->node, ring->ms, ring->ms + STOP_MS};

	EACH_EVENT(departure->timeline, fence, query)
	if (is_fence_of(departure, fence, ring->node) && departure->timeline->cluster_size == 2) {
		incident_cite(incident, fence);
		incident_add_node(departure->diagnosis, incident, ring->node);
		incident_conclude(departure->diagnosis, incident, CAUSE_FENCE_RACE, CONFIDENCE_LIKELY,
				  "%s and %s lost each other while both were running, and %s lost the fence race",
				  label(departure, ring->node), label(departure, node), label(departure, ring->node));
		incident->doubt = "The network failed, or a node was paused. The other node's log would settle it.";
		return true;
	}
	return false;
}

/* Without the node's log, retransmissions that began before it fell silent are the only hint. */
static bool explain_by_earlier_loss(const struct departure *departure, struct incident *incident,
				    const struct log_node *node)
{
	if (node->path || !explain_by_bad_path(departure->diagnosis, incident, departure->begin_ms))
		return false;
	incident->confidence = CONFIDENCE_GUESS;
	incident->summary = diagnosis_text(departure->diagnosis, "%s stopped answering after %s",
					   timeline_labels(departure->timeline, &incident->nodes), incident->summary);
	incident->doubt = diagnosis_text(departure->diagnosis,
					 "%s The log of %s would show whether it crashed or hung instead.",
					 incident->doubt, label(departure, node));
	return true;
}

/* A link to the node that had failed long before, so that the cluster had less redundancy than it seemed. */
static void note_dead_link(const struct departure *departure, struct incident *incident, const struct log_node *node)
{
	const struct log_timeline *timeline = departure->timeline;
	struct event_query query = {KINDS_LINK | KINDS_START, departure->ring->node, -NO_TIME, departure->ring->ms};
	struct log_event *event;
	uint32_t seen = 0; /* a bit for each link whose last state before the trouble is known */

	for (uint32_t i = 0; i < LINK_EVENTS_MAX && (event = timeline_last(timeline, query)); i++) {
		uint32_t link = 1u << (event->fact->number & 31);

		if (KIND(event->fact->kind) & KINDS_START)
			return;
		query.to_ms = event->ms - 1;
		if (event->fact->nodeid != node->nodeid || seen & link)
			continue;
		if (event->fact->kind == FACT_LINK_DOWN && seen && event->ms < departure->begin_ms - MINUTE_MS) {
			incident_cite(incident, event);
			incident_note(departure->diagnosis, &incident->effects,
				      "Link %u to it had already been down for %s, so it could not take over.",
				      event->fact->number,
				      timeline_duration(timeline, departure->begin_ms - event->ms));
			return;
		}
		seen |= link;
	}
}

static const char *fencing_outcome(const struct departure *departure, enum fact_kind fencing, const char *who)
{
	if (fencing == FACT_FENCED)
		return diagnosis_text(departure->diagnosis, "then %s was fenced", who);
	if (fencing == FACT_FENCE_FAILED)
		return diagnosis_text(departure->diagnosis, "fencing %s failed, so its resources did not move", who);
	return NULL;
}

/* Of two nodes, either can be fenced, whichever had the fault. */
static void add_peer_fencing(const struct departure *departure, struct incident *incident, struct log_node *peer)
{
	enum fact_kind fencing;
	const char *outcome;

	if (departure->timeline->cluster_size != 2 || !is_even_split(departure, incident))
		return;
	fencing = note_fencing(departure, incident, peer, departure->begin_ms);
	outcome = fencing_outcome(departure, fencing, label(departure, peer));
	if (outcome && incident->cause != CAUSE_FENCE_RACE)
		incident->summary = diagnosis_text(departure->diagnosis, "%s; %s", incident->summary, outcome);
}

/* What the administrator has noticed belongs into the summary. */
static void add_outcome(const struct departure *departure, struct incident *incident, const struct log_node *node,
			enum fact_kind fencing)
{
	const struct event_query device = {KIND(FACT_DEVICE_LOST), NULL, departure->ring->ms - DEVICE_MS,
					   departure->ring->ms + STOP_MS};
	const struct log_event *lost = timeline_last(departure->timeline, device);
	const char *outcome = fencing_outcome(departure, fencing,
					      is_even_split(departure, incident) ? label(departure, node) : "it");

	if (!outcome && incident->cost_quorum)
		outcome = lost && !lost->is_explained ? "without the quorum device's vote, the rest lost quorum"
			  : is_even_split(departure, incident) ? "half of the nodes had too few votes for quorum"
							       : "the rest had too few votes for quorum";
	if (outcome)
		incident->summary = diagnosis_text(departure->diagnosis, "%s; %s", incident->summary, outcome);
}

static void explain_other_node(const struct departure *departure, struct log_node *node)
{
	struct log_event *back = find_return(departure, node->nodeid), *sign = find_sign_of_life(departure, node);
	struct incident *incident = open_departure(departure, back);
	struct log_event *notice = find_stop_notice(departure, node);
	enum fact_kind fencing = FACT_NONE;

	incident_add_node(departure->diagnosis, incident, node);
	add_silent_companions(departure, incident, node, back);
	note_quorum(departure, incident);
	if (!explain_by_fencing(departure, incident, node))
		fencing = note_fencing(departure, incident, node, departure->begin_ms);
	if (incident->summary || explain_by_own_end(departure, incident, node) ||
	    (!departure->is_clean && explain_by_pause(departure->diagnosis, incident, node, departure->ring->ms))) {
		/* its own log shows the cause */
	} else if (notice) {
		incident_cite(incident, notice);
		incident_conclude(departure->diagnosis, incident, CAUSE_CLEAN_STOP, CONFIDENCE_CERTAIN,
				  "corosync on %s was stopped cleanly", label(departure, node));
	} else if (departure->is_clean && has_just_joined(departure, node)) {
		incident_conclude(departure->diagnosis, incident, CAUSE_OLD_CONFIG, CONFIDENCE_GUESS,
				  "%s joined and left again at once, as a node with an old corosync.conf does",
				  label(departure, node));
		incident->doubt = "Its log would settle it: look for \"Received config version\".";
	} else if (departure->is_clean && back != departure->ring) {
		incident_conclude(departure->diagnosis, incident, CAUSE_CLEAN_STOP, CONFIDENCE_LIKELY,
				  "%s left cleanly: its corosync was stopped", label(departure, node));
		incident->doubt =
			diagnosis_text(departure->diagnosis,
				       "This rests on the absence of \"Failed to receive the leave message\", which "
				       "an excerpt may have left out. The log of %s would settle it.",
				       label(departure, node));
	} else if (sign || (sign = find_other_side(departure, node))) {
		add_companions(departure, incident, sign->node);
		incident_cite(incident, sign);
		explain_by_network(departure, incident, node, true);
	} else if (!explain_by_nameless_pause(departure, incident, node) &&
		   !explain_by_lost_race(departure, incident, node) &&
		   !explain_by_earlier_loss(departure, incident, node)) {
		explain_by_silence(departure, incident, node, back,
				   fencing == FACT_FENCED && first_of(departure, KIND(FACT_FENCED), NULL,
								      departure->begin_ms, incident->end_ms));
	}
	incident->is_plain_stop = incident->cause == CAUSE_CLEAN_STOP && departure->is_clean && fencing == FACT_NONE;
	if (incident->cause == CAUSE_UNKNOWN || incident->cause == CAUSE_NETWORK)
		note_dead_link(departure, incident, node);
	add_outcome(departure, incident, node, fencing);
	add_peer_fencing(departure, incident, departure->ring->node);
	note_absence(departure, incident, node, back);
	explain_absence(departure, incident, node);
	if (sign && sign->node != node)
		explain_absence(departure, incident, sign->node);
}

/* Of three or more nodes, several that are each alone have lost what they share. */
static bool explain_by_shared_network(const struct departure *departure, struct incident *incident,
				      struct event_query rings)
{
	const struct log_event *own = departure->ring;

	EACH_EVENT(departure->timeline, ring, rings)
	if (own->fact->left.count > 1 && own->fact->list.count == 1 && ring->node != own->node &&
	    ring->fact->list.count == 1 && ring->fact->left.count > 1) {
		incident_add_node(departure->diagnosis, incident, ring->node);
		incident_cite(incident, ring);
	}
	if (incident->nodes.count < 2 || departure->stayed.count > 1)
		return false;
	(void)cite_network_card(departure->diagnosis, incident, NULL, own->ms);
	incident->duration_ms = outage_duration_ms(departure->timeline, departure->begin_ms, incident->end_ms);
	incident_conclude(departure->diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY,
			  "%s were each cut off from all others at once: a switch or network that they share failed",
			  timeline_labels(departure->timeline, &incident->nodes));
	incident->doubt = "A loop or a broadcast storm looks the same. The switch's log would settle it.";
	return true;
}

static void explain_own_side(const struct departure *departure)
{
	const struct ids *left = &departure->ring->fact->left;
	struct log_node *node = departure->ring->node;
	struct log_event *back = find_return(departure, left->list[0]);
	struct incident *incident = open_departure(departure, back);
	const struct event_query rings = {KIND(FACT_RING), NULL, departure->begin_ms,
					  departure->ring->ms + departure->timeline->consensus_ms};
	bool has_both_sides = false;

	EACH_EVENT(departure->timeline, ring, rings)
	if (ring->node != node && ids_have(&ring->fact->left, own_side_id(departure))) {
		has_both_sides = true;
		incident_cite(incident, ring);
		break;
	}
	if (!explain_by_pause(departure->diagnosis, incident, node, departure->ring->ms)) {
		for (uint32_t i = 0; i < departure->stayed.count; i++)
			incident_add_node(departure->diagnosis, incident,
					  timeline_node(departure->timeline, departure->stayed.list[i]));
		incident_add_node(departure->diagnosis, incident, node);
		if (!explain_by_shared_network(departure, incident, rings))
			explain_by_network(departure, incident, node, has_both_sides);
	}
	note_quorum(departure, incident);
	add_outcome(departure, incident, node, note_fencing(departure, incident, node, departure->begin_ms));
	add_peer_fencing(departure, incident, timeline_node(departure->timeline, left->list[0]));
	note_absence(departure, incident, node, back);
	explain_absence(departure, incident, node);
}

static bool shows_own_failure(const struct departure *departure, const struct log_node *node)
{
	int64_t begin_ms = departure->begin_ms;

	return node->first_ms < begin_ms && !find_sign_of_life(departure, node) &&
	       (find_start(departure, node, NO_TIME) || node->last_ms <= departure->ring->ms ||
		first_of(departure, KINDS_PAUSE, node, begin_ms, NO_TIME));
}

/* One node that loses all others is more likely the one in trouble than they all are, unless their logs say otherwise. */
static bool is_own_side_in_trouble(const struct departure *departure)
{
	const struct log_event *ring = departure->ring;
	uint32_t stayed = departure->stayed.count ? departure->stayed.count : 1;
	const struct log_event *pause = first_of(departure, KINDS_PAUSE, ring->node, departure->begin_ms, ring->ms);
	const struct log_event *quorum = first_of(departure, KINDS_QUORUM, ring->node, ring->ms, ring->ms + SLACK_MS);

	if (departure->is_clean)
		return false;
	if (pause && pause->fact->kind == FACT_PROCESS_PAUSE && pause->fact->number < departure->timeline->token_ms)
		pause = first_of(departure, KIND(FACT_NOT_SCHEDULED), ring->node, departure->begin_ms, ring->ms);
	if (stayed == 1 &&
	    (pause || first_of(departure, KIND(FACT_NIC_DOWN), ring->node, departure->begin_ms - 5 * SECOND_MS,
			       departure->begin_ms + departure->timeline->token_ms)))
		return true;
	for (uint32_t i = 0; i < ring->fact->left.count; i++)
		if (shows_own_failure(departure, timeline_node(departure->timeline, ring->fact->left.list[i])))
			return false;
	return stayed < ring->fact->left.count &&
	       (departure->stayed.count || ring->fact->list.count || (quorum && !quorum->fact->number));
}

static const struct log_event *cited_fencing(const struct incident *incident)
{
	for (uint32_t i = 0; i < incident->evidence_count; i++)
		if (incident->evidence[i]->fact->kind == FACT_FENCED)
			return incident->evidence[i];
	return NULL;
}

/* A node that came back while its fencing was under way leaves again. That is no new failure. */
static bool continue_fencing(const struct departure *departure, const struct log_node *node)
{
	struct incident *incident = departure->diagnosis->latest;

	for (uint32_t i = 0; incident && i < RECENT_INCIDENTS; i++, incident = incident->next) {
		const struct log_event *fence = cited_fencing(incident);
		const struct log_event *back;

		if (!incident->was_dropped || !fence || !is_fence_of(departure, fence, node) ||
		    fence->ms <= incident->end_ms || fence->ms < departure->begin_ms - STOP_MS ||
		    fence->ms > departure->ring->ms + RESET_MS)
			continue;
		back = find_return(departure, node->nodeid);
		incident_cite(incident, departure->ring);
		incident_note(departure->diagnosis, &incident->effects,
			      "Its fencing continued although it was back, and it left again.");
		incident->end_ms = back ? back->ms : NO_TIME;
		explain_absence(departure, incident, node);
		return true;
	}
	return false;
}

static void explain_ring(struct diagnosis *diagnosis, struct log_event *ring)
{
	const struct departure departure = departure_at(diagnosis, ring);
	const struct ids *left = &ring->fact->left;

	if (is_own_side_in_trouble(&departure)) {
		if (!is_covered(&departure, own_side_id(&departure)))
			explain_own_side(&departure);
	} else if (!is_covered(&departure, own_side_id(&departure)) || departure.is_clean) {
		for (uint32_t i = 0; i < left->count; i++) {
			struct log_node *node = timeline_node(&diagnosis->timeline, left->list[i]);

			if (!is_covered(&departure, node->nodeid) && !continue_fencing(&departure, node))
				explain_other_node(&departure, node);
		}
	}
	ring->is_explained = true;
	timeline_explain(&diagnosis->timeline,
			 (struct event_query){KINDS_TOKEN, ring->node, departure.begin_ms, ring->ms});
}

void find_departures(struct diagnosis *diagnosis)
{
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++) {
		struct log_event *event = &diagnosis->timeline.events[i];

		if (event->fact->kind == FACT_RING && event->fact->left.count && !event->is_explained)
			explain_ring(diagnosis, event);
	}
}
