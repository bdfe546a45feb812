/* Why a node left the membership. A ring shows who left; only a node's own log can show why. */
#include "sim/admin/diagnose/departure.h"

#define KINDS_ALIVE (KINDS_TOKEN | KIND(FACT_RING) | KIND(FACT_LINK_DOWN))
#define SBD_WARNING_MS (10 * SECOND_MS) /* the last ones may not reach the disk */
#define KINDS_RESET (KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET))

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

/* Any log can show the node as a member of the other side of a split. */
struct log_event *find_other_side(const struct departure *departure, const struct log_node *node)
{
	EACH_EVENT(departure->timeline, ring, KIND(FACT_RING), NULL, departure->begin_ms + 1,
		   departure->ring->ms + departure->timeline->consensus_ms)
		if (ids_have(&ring->fact->list, node->nodeid) && !ids_have(&ring->fact->joined, node->nodeid) &&
		    ids_have(&ring->fact->left, own_side_id(departure)) &&
		    !ids_have(&ring->fact->list, own_side_id(departure)))
			return ring;
	return NULL;
}

/* The last event of these kinds shortly before the departure, unless the node has started again since. */
static struct log_event *find_end(const struct departure *departure, const struct log_node *node, uint64_t kinds,
				  int64_t within_ms)
{
	struct log_event *end = last_event(departure->timeline, kinds, node, departure->begin_ms - within_ms,
					   departure->ring->ms + SLACK_MS);

	EACH_EVENT(departure->timeline, start, KINDS_START, node, end ? end->ms + 1 : NO_TIME, departure->begin_ms)
		if (!start->fact->time
			     .after) /* journalctl's mark of a boot has only the time of the line before it */
			return NULL;
	return end;
}

/* sbd had stopped feeding the watchdog when the node fell silent. */
static struct log_event *find_fatal_warning(const struct departure *departure, const struct log_node *node)
{
	struct log_event *last = node_state(departure->timeline, STATE_SBD_NOT_FEEDING, node,
					    departure->begin_ms - SBD_WARNING_MS, departure->ring->ms);

	return last && last->ms <= departure->begin_ms + SLACK_MS && !departure->is_clean &&
			       !find_sign_of_life(departure, node)
		       ? last
		       : NULL;
}

/* A stop long after the token was lost is a reaction to that, unless the ring formed as the node stopped. */
static bool is_cause_of_departure(const struct departure *departure, const struct log_event *stop)
{
	const struct log_event *ring = departure->ring;

	return departure->is_clean || stop->ms < departure->begin_ms + departure->timeline->token_ms ||
	       (!ring->fact->failed.count && stop->fact->kind != FACT_SHUTDOWN && stop->ms <= ring->ms &&
		stop->ms >= ring->ms - SECOND_MS);
}

static bool explain_by_own_end(const struct departure *departure, struct incident *incident,
			       const struct log_node *node)
{
	struct log_event *end;

	if ((end = find_end(departure, node, KINDS_RESET, RESET_MS)) && !find_sign_of_life(departure, node)) {
		CLAIM(incident, end->fact->kind == FACT_SBD_RESET ? VARIANT_LEFT_BY_SBD : VARIANT_LEFT_BY_WATCHDOG,
		      .node = node);
	} else if ((end = find_end(departure, node, KIND(FACT_KILLED), SLACK_MS)) &&
		   end->ms < departure->begin_ms + departure->timeline->token_ms) {
		conclude_kill(incident, end);
		explain_events(departure->timeline, KIND(FACT_ENDED), node, end->ms, end->ms + SLACK_MS);
	} else if ((end = find_end(departure, node, KIND(FACT_ENDED), SLACK_MS))) {
		CLAIM(incident, VARIANT_EXITED, .node = node);
	} else if ((end = find_end(departure, node, KIND(FACT_STOPPING) | KIND(FACT_STOPPED) | KIND(FACT_SHUTDOWN),
				   STOP_MS)) &&
		   is_cause_of_departure(departure, end)) {
		CLAIM(incident,
		      departure->is_clean                                       ? VARIANT_STOPPED_CLEANLY
		      : !ids_have(&departure->ring->fact->failed, node->nodeid) ? VARIANT_STOPPED
		      : end->fact->kind == FACT_SHUTDOWN                        ? VARIANT_SILENT_IN_SHUTDOWN
										: VARIANT_LEAVE_MESSAGE_LOST,
		      .node = node);
	} else if ((end = find_fatal_warning(departure, node))) {
		CLAIM(incident, VARIANT_LEFT_AFTER_SBD_WARNING, .node = node);
		incident_cite(incident, find_start(departure, node, NO_TIME));
	} else {
		return false;
	}
	if (incident->cause == CAUSE_WATCHDOG) {
		incident->dated_by = end;
		incident->is_after_event = end->fact->kind == FACT_SBD_UNHEALTHY;
	}
	incident_cite(incident, end);
	return true;
}

/* An attempt that is reported as failed may have acted, unless no device took it or the node's own log continues. */
static bool has_failed_harmlessly(const struct departure *departure, const struct log_event *request,
				  const struct log_node *node)
{
	const struct log_event *last = request;

	EACH_EVENT(departure->timeline, fence, KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED),
		   NULL, request->ms, departure->begin_ms)
		last = is_fence_of(departure, fence, node) ? fence : last;
	return last->fact->kind == FACT_FENCE_FAILED &&
	       (last->fact->detail || find_sign_of_life(departure, node) ||
		node_state(departure->timeline, STATE_PAUSED, node, departure->begin_ms,
			   departure->ring->ms + FENCE_MS));
}

bool explain_by_fencing(const struct departure *departure, struct incident *incident, struct log_node *node)
{
	EACH_EVENT(departure->timeline, fence, KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), NULL,
		   departure->begin_ms - RESET_MS, departure->ring->ms + SLACK_MS) {
		const char *reason = fence_reason(fence);
		enum fact_kind result;
		/* Other nodes than the requester log only the result, which corosync holds back until the new ring. */
		bool is_late = fence->ms > departure->ring->ms - SLACK_MS;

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
		incident->dated_by = is_late ? NULL : fence;
		result = note_fencing(departure, incident, node, fence->ms);
		CLAIM(incident,
		      result == FACT_FENCE_FAILED ? VARIANT_LEFT_AFTER_FAILED_FENCING
		      : result == FACT_FENCED     ? VARIANT_FENCED_AS_MEMBER
		      : is_manual_fencing(fence)  ? VARIANT_LEFT_AFTER_REQUEST
						  : VARIANT_LEFT_AFTER_DECISION,
		      .node = node);
		if (reason)
			CLAIM(incident, NOTE_FENCE_REASON, .name = reason);
		if (result != FACT_FENCE_FAILED && (is_late || !reason))
			CLAIM(incident, is_late ? NOTE_MAY_HAVE_FAILED_FIRST : NOTE_REASON_ON_DC);
		if (result != FACT_FENCE_FAILED && is_late)
			incident->confidence = CONFIDENCE_LIKELY;
		return true;
	}
	return false;
}

static struct log_event *find_stop_notice(const struct departure *departure, const struct log_node *node)
{
	EACH_EVENT(departure->timeline, notice, KIND(FACT_PEER_STOPPED), NULL, departure->begin_ms - STOP_MS,
		   departure->ring->ms)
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
	EACH_EVENT(departure->timeline, pause, KIND(FACT_NOT_SCHEDULED), NULL, departure->begin_ms,
		   departure->ring->ms + FENCE_MS)
		if (!node->path && departure->ring->fact->left.count == 1 && !pause->node->nodeid &&
		    pause->node != departure->ring->node &&
		    explain_by_pause(incident, pause->node, departure->ring->ms)) {
			incident->confidence = CONFIDENCE_LIKELY;
			return true;
		}
	return false;
}

/* fence_kdump names only an address, so no other node may have left. */
static bool explain_by_kdump(const struct departure *departure, struct incident *incident,
			     const struct log_node *node)
{
	EACH_EVENT(departure->timeline, event, KIND(FACT_SIGN) | KIND(FACT_RING), NULL,
		   departure->ring->ms + SLACK_MS, departure->ring->ms + FENCE_MS) {
		if (event->fact->kind == FACT_RING || departure->ring->fact->left.count > 1)
			break;
		if (event->fact->detail != SIGN_KDUMP)
			continue;
		incident_cite(incident, event);
		CLAIM(incident, VARIANT_KDUMP, .node = node);
		return true;
	}
	return false;
}

/* A device that powers off through ACPI presses the button, and the log ends before anything reports the fencing. */
static struct log_event *find_own_fencing(const struct departure *departure)
{
	const struct log_event *ring = departure->ring;
	const struct event_query query = {KIND(FACT_FENCED), ring->node, ring->ms, ring->ms + STOP_MS};

	EACH_MATCH(departure->timeline, fence, query)
		if (is_fence_of(departure, fence, ring->node))
			return fence;
	return first_of(departure, KIND(FACT_FENCE_PLANNED), ring->node, ring->ms, query.to_ms)
		       ? timeline_first_sign(departure->timeline, SIGN_POWER_KEY, ring->node, ring->ms, query.to_ms)
		       : NULL;
}

/* The node that had left then fenced the observer, so it was running. */
static bool explain_by_lost_race(const struct departure *departure, struct incident *incident,
				 const struct log_node *node)
{
	const struct log_event *ring = departure->ring, *plan;
	struct log_event *fence = departure->timeline->cluster_size == 2 ? find_own_fencing(departure) : NULL;
	bool has_raced;

	if (!fence)
		return false;
	plan = first_of(departure, KIND(FACT_FENCE_PLANNED), ring->node, ring->ms, fence->ms);
	has_raced = plan && !is_fence_of(departure, plan, ring->node);
	incident_cite(incident, fence);
	incident_add_node(incident, ring->node);
	CLAIM(incident, has_raced ? VARIANT_LOST_RACE : VARIANT_FENCED_BY_PEER, .node = ring->node, .peer = node,
	      .n = fence->fact->kind == FACT_SIGN);
	return true;
}

/* Without the node's log, retransmissions that began before it fell silent are the only hint. */
static bool explain_by_earlier_loss(const struct departure *departure, struct incident *incident,
				    const struct log_node *node)
{
	const struct log_event *last = find_end(departure, node, KIND(FACT_RETRANSMIT), SLACK_MS);
	const bool gave_up = last && last->fact->detail == SIGN_NEVER_RECEIVED;

	if ((node->path && !gave_up) || !explain_by_bad_path(incident, gave_up ? last->ms : departure->begin_ms))
		return false;
	CLAIM(incident, gave_up ? NOTE_GAVE_UP : NOTE_SILENT_AFTER_LOSS, .node = node, .nodes = incident->nodes);
	incident->confidence = gave_up ? incident->confidence : CONFIDENCE_GUESS;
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
			incident_add_node(incident, timeline_node(departure->timeline, ring->fact->list.list[i]));
}

/* Pacemaker names the node, and corosync only its id: an unnamed node is taken for the one that was named. */
static bool explain_by_pacemaker_stop(const struct departure *departure, struct incident *incident,
				      const struct log_node *node)
{
	if (!departure->is_clean || departure->ring->fact->left.count != 1)
		return false;
	EACH_EVENT(departure->timeline, stop, KIND(FACT_CHANGE), NULL, departure->ring->ms - STOP_MS,
		   departure->ring->ms) {
		const struct log_node *named = stop->fact->detail == CHANGE_PEER_STOPS
						       ? timeline_node_named(departure->timeline, stop->fact->name)
						       : NULL;

		if (stop->fact->detail != CHANGE_PEER_STOPS || stop->is_explained || named == departure->ring->node ||
		    (named && named->nodeid ? named != node : timeline_has_host_name(node)))
			continue;
		incident_cite(incident, stop);
		CLAIM(incident, VARIANT_LEFT_AFTER_PACEMAKER_STOP, .node = node,
		      .name = named == node ? NULL : stop->fact->name);
		return true;
	}
	return false;
}

void explain_departure(const struct departure *departure, struct incident *incident, struct log_node *node,
		       const struct log_event *back, bool was_fenced)
{
	struct log_event *notice = find_stop_notice(departure, node), *sign;

	if (explain_by_own_end(departure, incident, node) ||
	    (!departure->is_clean && explain_by_pause(incident, node, departure->ring->ms))) {
		/* its own log shows the cause */
	} else if (notice) {
		incident_cite(incident, notice);
		CLAIM(incident, VARIANT_STOPPED_CLEANLY, .node = node);
	} else if (departure->is_clean && has_just_joined(departure, node)) {
		CLAIM(incident, VARIANT_JOINED_AND_LEFT, .node = node);
	} else if (!departure->is_complete && explain_by_pacemaker_stop(departure, incident, node)) {
		/* concluded */
	} else if (departure->is_clean && !departure->is_complete) {
		CLAIM(incident, VARIANT_LEFT_IN_EXCERPT, .nodes = incident->nodes);
	} else if (departure->is_clean && back != departure->ring) {
		CLAIM(incident, VARIANT_LEFT_CLEANLY, .node = node);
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
