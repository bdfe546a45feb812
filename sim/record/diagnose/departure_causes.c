/* Why a node left the membership. A ring shows who left; only a node's own log can show why. */
#include "sim/record/diagnose/departure.h"
#include "sim/record/statement.h"

#define RESTART_GAP_MAX 16u /* of sequence numbers; in a larger one, other nodes may have restarted */
#define KINDS_ALIVE (KINDS_TOKEN | KIND(FACT_RING) | KIND(FACT_LINK_DOWN))
#define SBD_WARNING_MS (10 * SECOND_MS)    /* the last ones may not reach the disk */
#define PACEMAKER_STOP_MS (30 * MINUTE_MS) /* a blocked shutdown is forced after 20 minutes */
#define KINDS_RESET (KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET))

/* ---- what a node's own log shows ---- */

/* Unless the node went on for some time first, or was stopped. */
struct log_event *find_start(const struct departure *departure, const struct log_node *node, int64_t to_ms)
{
	struct log_event *start = first_of(departure, KINDS_START, node, departure->begin_ms - SECOND_MS, to_ms);

	return start && !first_of(departure, KIND(FACT_RING) | KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN), node,
				  departure->begin_ms + 1, start->ms - 1)
		       ? start
		       : NULL;
}

/* It noticed the trouble too, so it was running. */
struct log_event *find_sign_of_life(const struct departure *departure, const struct log_node *node)
{
	struct log_event *sign =
		first_of(departure, KINDS_ALIVE, node, departure->begin_ms + 1, departure->ring->ms + SLACK_MS);

	/* A node that only gains members may have just started. */
	return sign && !find_start(departure, node, sign->ms) && (sign->fact->left.count || !sign->fact->joined.count)
		       ? sign
		       : NULL;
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

/* sbd had stopped feeding the watchdog when the node fell silent. */
static struct log_event *find_last_sbd_warning(const struct departure *departure, const struct log_node *node)
{
	const struct event_query query = {KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_SBD_HEALTHY), node,
					  departure->begin_ms - SBD_WARNING_MS, departure->ring->ms};
	struct log_event *last = NULL;

	EACH_EVENT(departure->timeline, event, query)
	if (event->fact->kind == FACT_SBD_HEALTHY || event->fact->detail == SIGN_NO_LIVENESS)
		last = event;
	return last && last->fact->kind == FACT_SBD_UNHEALTHY && last->ms <= departure->begin_ms + SLACK_MS &&
			       !departure->is_clean && !find_sign_of_life(departure, node)
		       ? last
		       : NULL;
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
				  departure->is_clean ? "corosync on %s was stopped cleanly"
				  : end->fact->kind == FACT_SHUTDOWN
					  ? "%s was shutting down, and fell silent without a leave message"
					  : "corosync on %s was stopped, and its leave message did not arrive",
				  label(departure, node));
	} else if ((end = find_last_sbd_warning(departure, node))) {
		incident_conclude(diagnosis, incident, CAUSE_WATCHDOG, CONFIDENCE_LIKELY,
				  "%s reset itself through sbd", label(departure, node));
		incident_cite(incident, find_start(departure, node, NO_TIME));
		incident->doubt = "sbd had stopped feeding the watchdog when the node fell silent. The node may "
				  "also have hung; the event log of its BMC would settle it.";
	} else {
		return false;
	}
	incident_cite(incident, end);
	return true;
}

/* An attempt that is reported as failed may have acted, unless no device took it or the node's own log continues. */
static bool has_failed_harmlessly(const struct departure *departure, const struct log_event *request,
				  const struct log_node *node)
{
	const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED),
					  NULL, request->ms, departure->begin_ms};
	const struct log_event *last = request;

	EACH_EVENT(departure->timeline, fence, query)
	last = is_fence_of(departure, fence, node) ? fence : last;
	return last->fact->kind == FACT_FENCE_FAILED &&
	       (last->fact->detail || find_sign_of_life(departure, node) ||
		first_of(departure, KINDS_PAUSE, node, departure->begin_ms, departure->ring->ms + FENCE_MS));
}

bool explain_by_fencing(const struct departure *departure, struct incident *incident, struct log_node *node)
{
	const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), NULL,
					  departure->begin_ms - RESET_MS, departure->ring->ms + SLACK_MS};

	EACH_EVENT(departure->timeline, fence, query)
	{
		const char *reason = fence_reason(fence);
		enum fact_kind result;
		/* Other nodes than the requester log only the result, which corosync holds back until the new ring. */
		bool is_late = fence->ms > departure->ring->ms - SLACK_MS, has_failed;

		/* A device reports its success after the node fell silent, but nobody reacts by hand that fast. */
		if (fence->ms > departure->begin_ms + SECOND_MS && !is_manual_fencing(fence))
			continue;
		if ((fence_follows_departure(fence) || fence->fact->is_from_proxmox) &&
		    is_fence_of(departure, fence, node))
			return false;
		if (fence->is_explained ||
		    (is_late && !(is_manual_fencing(fence) && fence->fact->kind == FACT_FENCED)) ||
		    !is_fence_of(departure, fence, node) || has_failed_harmlessly(departure, fence, node))
			continue;
		incident_cite(incident, fence);
		result = note_fencing(departure, incident, node, fence->ms);
		has_failed = result == FACT_FENCE_FAILED;
		incident_conclude(
			departure->diagnosis, incident, CAUSE_FENCING,
			has_failed ? CONFIDENCE_GUESS
			: is_late  ? CONFIDENCE_LIKELY
				   : CONFIDENCE_CERTAIN,
			has_failed ? "%s left after an attempt to fence it, which was reported as failed%s"
			: result == FACT_FENCED    ? "%s was fenced while it was still a member%s"
			: is_manual_fencing(fence) ? "%s left after a request to fence it%s"
						   : "%s left after the cluster had decided to fence it%s",
			label(departure, node),
			reason ? diagnosis_text(departure->diagnosis, "; Pacemaker's reason: \"%s\"", reason) : "");
		incident->doubt = reason ? NULL
					 : "The scheduler's messages on the node that was Pacemaker's DC give the "
					   "reason, such as a resource that failed to stop.";
		if (is_late)
			incident->doubt = "It may have failed just before the request. The log of the node that "
					  "requested the fencing would settle it.";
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
	const struct log_event *before = timeline_last(
		departure->timeline, (struct event_query){KIND(FACT_RING), back->node, -NO_TIME, back->ms - 1});
	uint64_t gap = before ? back->fact->seq - before->fact->seq : 0;

	return gap % 4 && gap < RESTART_GAP_MAX && before->fact->seq;
}

/* Its log covers the absence, is not filtered, and has nothing until shortly before the return. */
static bool was_silent(const struct departure *departure, const struct log_node *node, const struct log_event *back)
{
	const struct log_timeline *timeline = departure->timeline;

	return node->first_ms < departure->begin_ms && node->last_ms >= back->ms - SLACK_MS &&
	       node->kinds & KIND(FACT_SYNCED) &&
	       !first_of(departure, KINDS_ALL, node, departure->begin_ms + SECOND_MS,
			 back->ms - timeline->token_ms - timeline->consensus_ms);
}

static bool is_stopping_pacemaker(const struct departure *departure, const struct log_node *node)
{
	const struct event_query changes = {KIND(FACT_CHANGE), node, departure->ring->ms - PACEMAKER_STOP_MS,
					    departure->ring->ms};
	bool is_stopping = false;

	EACH_EVENT(departure->timeline, change, changes)
	if (change->fact->detail == CHANGE_PACEMAKER_STOPS || change->fact->detail == CHANGE_PACEMAKER_STARTS)
		is_stopping = change->fact->detail == CHANGE_PACEMAKER_STOPS;
	return is_stopping;
}

static void explain_by_silence(const struct departure *departure, struct incident *incident,
			       const struct log_node *node, const struct log_event *back, bool was_fenced)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	struct log_event *start = find_start(departure, node, back ? back->ms : NO_TIME);
	const char *who = timeline_labels(departure->timeline, &incident->nodes);

	if (was_fenced) { /* which accounts for its restart, and for the end of its log */
		incident_conclude(
			diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS, "%s stopped answering: %s cut off", who,
			incident->nodes.count > 1 ? "they crashed, hung or were" : "it crashed, hung or was");
		incident->doubt = diagnosis_text(diagnosis,
						 "votesim cannot tell which. The journal of %s from before the "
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
	} else if (back && was_silent(departure, node, back)) {
		(void)measure_outage(diagnosis, incident, back->ms);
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
		(void)measure_outage(diagnosis, incident, back->ms);
		incident_conclude(diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_GUESS,
				  "%s did not answer for a while: %s cut off or paused", who,
				  incident->nodes.count > 1 ? "they were" : "it was");
		incident->doubt =
			diagnosis_text(diagnosis,
				       "The log of %s would settle it: \"was not scheduled\" means a pause, "
				       "\"starting up\" means a crash, and neither means the network.",
				       who);
	} else if (node->last_ms <= departure->ring->ms && is_stopping_pacemaker(departure, node)) {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s left: it was stopped, crashed, hung or was cut off", who);
		incident->doubt = "Its Pacemaker had begun to shut down. The rest of its log would settle it.";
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
		incident->doubt = "votesim cannot tell which. The log of one of them would settle it.";
	} else {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering: it crashed, hung or was cut off", who);
		incident->doubt = diagnosis_text(
			diagnosis, "votesim cannot tell which. The log of %s for that time would settle it.", who);
	}
	if (incident->cause == CAUSE_UNKNOWN &&
	    first_of(departure, KIND(FACT_RELOAD), NULL, departure->begin_ms - STOP_MS, departure->ring->ms))
		incident->doubt = diagnosis_text(diagnosis,
						 "corosync.conf was reloaded just before: a node that is removed "
						 "from the nodelist while it runs leaves in the same way. %s",
						 incident->doubt);
	if (incident->cause != CAUSE_CRASH && incident->confidence == CONFIDENCE_GUESS &&
	    departure->timeline->cluster_size == 2)
		incident->doubt =
			diagnosis_text(diagnosis, "%s Of two nodes, the one whose own network fails logs the same.",
				       incident->doubt);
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

/* fence_kdump names only an address, so no other node may have left. */
static bool explain_by_kdump(const struct departure *departure, struct incident *incident,
			     const struct log_node *node)
{
	const struct event_query later = {KIND(FACT_SIGN) | KIND(FACT_RING), NULL, departure->ring->ms + SLACK_MS,
					  departure->ring->ms + FENCE_MS};

	EACH_EVENT(departure->timeline, event, later)
	{
		if (event->fact->kind == FACT_RING || departure->ring->fact->left.count > 1)
			break;
		if (event->fact->detail != SIGN_KDUMP)
			continue;
		incident_cite(incident, event);
		incident_conclude(departure->diagnosis, incident, CAUSE_CRASH, CONFIDENCE_LIKELY,
				  "%s crashed: its crash kernel reported to fence_kdump", label(departure, node));
		incident->doubt = "The dump on that node, by default in /var/crash, shows why. A watchdog or sbd can "
				  "cause one too.";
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
		const struct log_event *plan =
			first_of(departure, KIND(FACT_FENCE_PLANNED), ring->node, ring->ms, fence->ms);
		bool has_raced = plan && !is_fence_of(departure, plan, ring->node);

		incident_cite(incident, fence);
		incident_add_node(departure->diagnosis, incident, ring->node);
		incident_conclude(departure->diagnosis, incident, has_raced ? CAUSE_FENCE_RACE : CAUSE_FENCING,
				  CONFIDENCE_LIKELY, "%s and %s lost each other while both were running, and %s %s",
				  label(departure, ring->node), label(departure, node), label(departure, ring->node),
				  has_raced ? "lost the fence race" : "was fenced");
		incident->is_own_fencing = true;
		incident->doubt = "The network failed, or a node was paused. The other node's log would settle it.";
		return true;
	}
	return false;
}

/* Without the node's log, retransmissions that began before it fell silent are the only hint. */
static bool explain_by_earlier_loss(const struct departure *departure, struct incident *incident,
				    const struct log_node *node)
{
	const struct log_event *last = find_end(departure, node, KIND(FACT_RETRANSMIT), SLACK_MS);
	const bool gave_up = last && last->fact->detail == SIGN_NEVER_RECEIVED;

	if ((node->path && !gave_up) ||
	    !explain_by_bad_path(departure->diagnosis, incident, gave_up ? last->ms : departure->begin_ms))
		return false;
	if (gave_up) {
		incident->summary = diagnosis_text(departure->diagnosis, "%s gave up on a message and left, after %s",
						   label(departure, node), incident->summary);
		return true;
	}
	incident->confidence = CONFIDENCE_GUESS;
	incident->summary = diagnosis_text(departure->diagnosis, "%s stopped answering after %s",
					   timeline_labels(departure->timeline, &incident->nodes), incident->summary);
	incident->doubt = diagnosis_text(departure->diagnosis,
					 "%s The log of %s would show whether it crashed or hung instead.",
					 incident->doubt, label(departure, node));
	return true;
}

/* ---- the network ---- */

/* A card also loses its link when the machine at the other end of a direct cable goes down. */
static struct log_event *find_other_card(const struct departure *departure, const struct log_event *card)
{
	const struct event_query around = {KIND(FACT_NIC_DOWN), NULL, card->ms - SLACK_MS, card->ms + SLACK_MS};

	EACH_EVENT(departure->timeline, other, around)
	if (other->node != card->node && !other->fact->detail)
		return other;
	return NULL;
}

static void blame_card(const struct departure *departure, struct incident *incident, const struct log_event *card,
		       bool has_both_sides)
{
	const bool hangs = card->fact->detail == SIGN_CARD_HANGS;
	struct log_event *other_card = card->fact->detail ? NULL : find_other_card(departure, card);

	if (other_card) {
		incident_cite(incident, other_card);
		incident->summary = diagnosis_text(
			departure->diagnosis, "%s after network interfaces of both %s and %s went down",
			incident->summary, label(departure, card->node), label(departure, other_card->node));
		incident->doubt =
			"That points to a cable that connects them directly, or to a switch that they share.";
		return;
	}
	incident->summary = diagnosis_text(departure->diagnosis, "%s after its own network %s", incident->summary,
					   hangs ? "card had stopped sending" : "interface went down");
	if (card->fact->detail == SIGN_TAKEN_DOWN) {
		incident->doubt =
			"A command such as ifdown took the interface down. That also removes corosync's address, so "
			"it is no test of a network failure: block the ports in the firewall instead.";
	} else if (hangs) {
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

/* An excerpt of the node's log may have only the kernel's lines. */
static bool explain_by_own_card(const struct departure *departure, struct incident *incident,
				const struct log_node *node)
{
	const struct log_event *card = cite_network_card(departure->diagnosis, incident, node,
							 departure->begin_ms + departure->timeline->token_ms);

	if (!card)
		return false;
	incident_conclude(departure->diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY, "%s stopped answering",
			  label(departure, node));
	blame_card(departure, incident, card, true);
	return true;
}

/* Its log is not filtered or truncated so that it would hide a pause, or it formed its ring when the other side did. */
static bool was_running(const struct departure *departure, const struct log_node *node,
			const struct log_event *other_side)
{
	const struct log_event *ring =
		other_side ? first_of(departure, KIND(FACT_RING), other_side->node, departure->ring->ms - SLACK_MS,
				      departure->ring->ms + SLACK_MS)
			   : NULL;
	const struct log_node *logger = node->path || !other_side ? node : other_side->node;

	return (logger->kinds & KIND(FACT_SYNCED) && !departure->timeline->record->truncated_lines &&
		logger->first_ms <= departure->begin_ms + departure->timeline->token_ms + SECOND_MS) ||
	       (ring && ring->fact->left.count && !ring->fact->joined.count);
}

void explain_by_network(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *other_side)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	const struct log_timeline *timeline = departure->timeline;
	const char *who =
		incident->nodes.count ? timeline_labels(timeline, &incident->nodes) : label(departure, node);
	const struct log_event *card =
		cite_network_card(diagnosis, incident, node, departure->begin_ms + timeline->token_ms);
	const char *duration;
	bool has_both_sides = other_side != NULL, is_running = was_running(departure, node, other_side);
	bool has_card = card != NULL, is_half = 2 * incident->nodes.count == timeline->cluster_size;

	if (!has_card && explain_by_bad_path(diagnosis, incident, departure->begin_ms + timeline->token_ms)) {
		incident->summary = diagnosis_text(diagnosis, "%s lost contact with the others because %s", who,
						   incident->summary);
		return;
	}
	duration = measure_outage(diagnosis, incident, incident->end_ms);
	incident_cite(incident, first_of(departure, KIND(FACT_LINK_DOWN), node, departure->begin_ms - SECOND_MS,
					 departure->ring->ms));
	incident_conclude(diagnosis, incident, CAUSE_NETWORK,
			  has_card || (has_both_sides && is_running) ? CONFIDENCE_CERTAIN : CONFIDENCE_LIKELY,
			  "%s kept running, but %s cut off from the other %s%s", who,
			  incident->nodes.count > 1 ? "were" : "was",
			  timeline->cluster_size - incident->nodes.count > 1 ? "nodes" : "node", duration);
	if (has_card) {
		blame_card(departure, incident, card, has_both_sides);
		return;
	}
	if (has_both_sides && is_half)
		incident->summary = diagnosis_text(
			diagnosis, "the network split%s: %s and %s kept running, but lost each other", duration, who,
			incident->nodes.count > 1       ? "the other half"
			: node != departure->ring->node ? label(departure, departure->ring->node)
							: "the other node");
	incident->is_one_sided = !has_both_sides;
	if (!has_both_sides) {
		incident->summary = diagnosis_text(diagnosis,
						   "%s kept running, but lost contact with the other nodes%s: either "
						   "%s cut off, or the others all "
						   "failed at once",
						   who, duration, incident->nodes.count > 1 ? "they were" : "it was");
		incident->doubt =
			"A failure of the network is the more common. The log of any other node would settle it.";
	} else {
		incident->doubt =
			diagnosis_text(diagnosis,
				       "The logs do not show which part of the network failed%s. The kernel's "
				       "messages (journalctl -k) and the switch's log would.",
				       is_half ? ", or on which side" : "");
	}
	if (!is_running)
		incident->doubt = diagnosis_text(
			diagnosis, "%s This excerpt would not show a pause or a restart; the whole log would.",
			incident->doubt);
}

/* Of three or more nodes, several that are each alone have lost what they share. */
bool explain_by_shared_network(const struct departure *departure, struct incident *incident, struct event_query rings)
{
	const struct log_event *own = departure->ring, *card;

	EACH_EVENT(departure->timeline, ring, rings)
	if (own->fact->left.count > 1 && own->fact->list.count == 1 && ring->node != own->node &&
	    ring->fact->list.count == 1 && ring->fact->left.count > 1) {
		incident_add_node(departure->diagnosis, incident, ring->node);
		incident_cite(incident, ring);
	}
	if (incident->nodes.count < 2 || departure->stayed.count > 1)
		return false;
	card = cite_network_card(departure->diagnosis, incident, NULL, own->ms);
	(void)measure_outage(departure->diagnosis, incident, incident->end_ms);
	incident_conclude(departure->diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY,
			  "%s were each cut off from all others at once: a switch or network that they share failed",
			  timeline_labels(departure->timeline, &incident->nodes));
	incident->doubt = card ? "The switch's log would show whether it restarted or shut its ports down."
			       : "A loop or a broadcast storm looks the same. The switch's log would settle it.";
	return true;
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

/* Pacemaker names the node, and corosync only its id: an unnamed node is taken for the one that was named. */
static bool explain_by_pacemaker_stop(const struct departure *departure, struct incident *incident,
				      const struct log_node *node)
{
	const struct event_query query = {KIND(FACT_CHANGE), NULL, departure->ring->ms - STOP_MS,
					  departure->ring->ms};

	if (!departure->is_clean || departure->ring->fact->left.count != 1)
		return false;
	EACH_EVENT(departure->timeline, stop, query)
	{
		const struct log_node *named = stop->fact->detail == CHANGE_PEER_STOPS
						       ? timeline_node_named(departure->timeline, stop->fact->name)
						       : NULL;

		if (stop->fact->detail != CHANGE_PEER_STOPS || stop->is_explained ||
		    (named ? named != node : timeline_has_host_name(node)))
			continue;
		incident_cite(incident, stop);
		incident_conclude(departure->diagnosis, incident, CAUSE_CLEAN_STOP, CONFIDENCE_LIKELY,
				  "%s left after Pacemaker had begun to shut %s down", label(departure, node),
				  named ? "it" : stop->fact->name);
		incident->doubt = "The log of that node would show whether its corosync stopped cleanly.";
		return true;
	}
	return false;
}

void explain_departure(const struct departure *departure, struct incident *incident, struct log_node *node,
		       const struct log_event *back, bool was_fenced)
{
	struct log_event *notice = find_stop_notice(departure, node), *sign;

	if (explain_by_own_end(departure, incident, node) ||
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
		incident->doubt = "A lossy network can do that too. Its log would settle it: look for \"Received "
				  "config version\".";
	} else if (!departure->is_complete && explain_by_pacemaker_stop(departure, incident, node)) {
		/* concluded */
	} else if (departure->is_clean && !departure->is_complete) {
		incident_conclude(departure->diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s left: it was stopped, crashed, hung or was cut off",
				  timeline_labels(departure->timeline, &incident->nodes));
		incident->doubt = "This excerpt cannot tell which. In corosync's whole log, \"Failed to receive the "
				  "leave message\" follows the new membership unless the node was stopped.";
	} else if (departure->is_clean && back != departure->ring) {
		incident_conclude(departure->diagnosis, incident, CAUSE_CLEAN_STOP, CONFIDENCE_LIKELY,
				  "%s left cleanly: its corosync was stopped", label(departure, node));
		incident->doubt =
			diagnosis_text(departure->diagnosis,
				       "This rests on the absence of \"Failed to receive the leave message\", which "
				       "an excerpt may have left out. The log of %s would settle it.",
				       label(departure, node));
	} else if ((sign = find_sign_of_life(departure, node)) || (sign = find_other_side(departure, node))) {
		add_companions(departure, incident, sign->node);
		incident_cite(incident, sign);
		explain_by_network(departure, incident, node, sign);
		if (sign->node != node)
			explain_absence(departure, incident, sign->node);
	} else if (!explain_by_kdump(departure, incident, node) && !explain_by_own_card(departure, incident, node) &&
		   !explain_by_nameless_pause(departure, incident, node) &&
		   !explain_by_lost_race(departure, incident, node) &&
		   !explain_by_earlier_loss(departure, incident, node)) {
		explain_by_silence(departure, incident, node, back, was_fenced);
	}
}
