/* Makes an incident of each departure, however many rings and logs show it. */
#include "sim/admin/diagnose/departure.h"

#define RINGS_MAX 2000u /* that are searched for a return */

/* node: NULL if it is not known. */
static bool may_have_left(const struct departure *departure, const struct log_node *node)
{
	return !node ||
	       (node->nodeid ? ids_have(&departure->ring->fact->left, node->nodeid) : node != departure->ring->node);
}

/* An excerpt may lack the lines about the token and the leave message, and still show a failure. */
static bool shows_failure(const struct departure *departure, int64_t change_ms)
{
	const struct log_event *ring = departure->ring;

	if (!departure->is_complete && ring->fact->list.count == 1 && ring->fact->left.count > 1)
		return true;
	if (ids_have(&ring->fact->joined, ring->fact->left.list[0]) &&
	    first_of(departure, KIND(FACT_NOT_SCHEDULED), ring->node, ring->ms - change_ms, ring->ms))
		return true;
	EACH_EVENT(departure->timeline, other, KIND(FACT_RING), NULL, ring->ms - SLACK_MS, ring->ms + SLACK_MS)
		if (!departure->is_complete && ids_have(&ring->fact->left, other->node->nodeid) &&
		    other->fact->left.count)
			return true;
	EACH_EVENT(departure->timeline, link, KIND(FACT_UNREACHABLE), ring->node, ring->ms - 2 * change_ms,
		   ring->ms - SLACK_MS)
		if (ids_have(&ring->fact->left, link->fact->nodeid) &&
		    first_of(departure, KIND(FACT_RING) | KIND(FACT_LINK_UP), ring->node, link->ms, ring->ms) == ring)
			return true;
	EACH_EVENT(departure->timeline, killed, KIND(FACT_KILLED), NULL, ring->ms - change_ms - SLACK_MS, ring->ms)
		if (ids_have(&ring->fact->left, killed->node->nodeid) &&
		    !first_of(departure, KINDS_START, killed->node, killed->ms, ring->ms))
			return true;
	EACH_EVENT(departure->timeline, fence, KIND(FACT_FENCE_PLANNED), NULL, ring->ms, ring->ms + STOP_MS)
		if ((!fence_reason(fence) || fence_follows_departure(fence)) &&
		    may_have_left(departure, timeline_subject(departure->timeline, fence)))
			return true;
	return false;
}

static bool is_complete(const struct log_timeline *timeline, const struct log_event *ring)
{
	const uint64_t kinds = ring->node->kinds & KIND(FACT_FAILED) ? KINDS_ALL : KIND(FACT_SYNCED);

	return ring->fact->seq && next_event(timeline, ring, kinds, ring->node, NO_TIME);
}

static struct departure departure_at(struct diagnosis *diagnosis, struct log_event *ring)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	int64_t change_ms = (int64_t)timeline->token_ms + timeline->consensus_ms;
	const struct log_event *before = node_state(timeline, STATE_MEMBER, ring->node, -NO_TIME, ring->ms - 1);
	int64_t from_ms = ring->ms - 2 * change_ms - SLACK_MS;
	struct departure departure = {.diagnosis = diagnosis, .timeline = timeline, .ring = ring};
	const struct fact *fact = ring->fact;

	departure.token = first_of(&departure, KINDS_TOKEN, ring->node,
				   before && before->ms > from_ms ? before->ms : from_ms, ring->ms);
	departure.is_complete = is_complete(timeline, ring);
	departure.is_clean = !fact->failed.count && !departure.token && !shows_failure(&departure, change_ms);
	departure.begin_ms = departure.token ? token_last_seen_ms(timeline, departure.token)
					     : ring->ms - (departure.is_clean ? 0 : change_ms);
	departure.stayed = ids_without(timeline->record, &fact->list, &fact->joined);
	return departure;
}

/* Without a list of members, the node's own log can show that it met one that had stayed. */
static bool has_both_sides(const struct departure *departure, const struct log_event *ring, uint32_t nodeid)
{
	const struct fact *fact = ring->fact;

	if (fact->list.count)
		return ids_have(&fact->list, nodeid) && ids_have(&fact->list, own_side_id(departure));
	return ring->node->nodeid == nodeid && !ids_have(&departure->ring->fact->left, fact->joined.list[0]);
}

/* The first ring in which the two sides are together again. NULL also if the logs lack it, and show the node leave anew. */
static struct log_event *find_return(const struct departure *departure, uint32_t nodeid)
{
	struct log_event *ring = departure->ring, *elsewhere = NULL;

	for (uint32_t i = 0; ring && i < RINGS_MAX && (!elsewhere || ring->ms <= elsewhere->ms + SLACK_MS);
	     i++, ring = ring->next_ring) {
		const struct fact *fact = ring->fact;

		/* "Sync left" repeats a departure until a sync has completed. */
		if (ring->node == departure->ring->node && ring != departure->ring && ids_have(&fact->left, nodeid) &&
		    (fact->seq || ring->ms > departure->ring->ms + SECOND_MS))
			break;
		if (ring->node == departure->ring->node && ids_have(&fact->joined, nodeid))
			return ring;
		if (!elsewhere && fact->seq > departure->ring->fact->seq &&
		    (fact->joined.count || (ring->node == departure->ring->node && fact->list.count)) &&
		    has_both_sides(departure, ring, nodeid))
			elsewhere = ring;
	}
	return elsewhere;
}

/* One log needs no allowance for clocks: a node that it shows back, and then leaving, has left twice. */
static bool was_back_since(const struct departure *departure, const struct incident *incident, uint32_t nodeid)
{
	if (!departure->is_clean || incident->event->node != departure->ring->node)
		return false;
	EACH_EVENT(departure->timeline, ring, KIND(FACT_RING), departure->ring->node, incident->event->ms,
		   departure->ring->ms)
		if (ring > incident->event && ring < departure->ring && ids_have(&ring->fact->joined, nodeid))
			return true;
	return false;
}

static bool is_covered(const struct departure *departure, uint32_t nodeid)
{
	EACH_RECENT(departure->diagnosis, incident)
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

/* A node that joins, although the log has it as a member already, shows that rings are missing before this one. */
static bool follows_missing_rings(const struct log_timeline *timeline, const struct log_event *ring)
{
	const struct log_event *before = node_state(timeline, STATE_MEMBER, ring->node, -NO_TIME, ring->ms - 1);
	const struct fact *fact = ring->fact;

	for (const struct log_event *event = before; event && event != ring; event = event->next_ring)
		before = event->node == ring->node ? event : before;
	for (uint32_t i = 0; before && before->fact->kind == FACT_RING && i < fact->joined.count; i++)
		if (fact->joined.list[i] != ring->node->nodeid &&
		    ids_have(&before->fact->list, fact->joined.list[i]) &&
		    !ids_have(&fact->left, fact->joined.list[i]))
			return true;
	return false;
}

/* If neither side joins in the first ring that has both, they have met in an earlier one. */
static bool is_return_missing(const struct departure *departure, const struct log_event *back, uint32_t nodeid)
{
	const struct ids *joined = &back->fact->joined;

	if (back == departure->ring)
		return false;
	if (back->node == departure->ring->node)
		return !ids_have(joined, nodeid) || follows_missing_rings(departure->timeline, back);
	return back->fact->list.count && !ids_have(joined, nodeid) && !ids_have(joined, own_side_id(departure));
}

/* back: the result of find_return() for this node. */
static void set_return(const struct departure *departure, struct incident *incident, const struct log_event *back,
		       uint32_t nodeid)
{
	incident->end_ms = back ? back->ms : NO_TIME;
	incident->lacks_return = back && is_return_missing(departure, back, nodeid);
}

static struct incident *open_departure(const struct departure *departure, const struct log_event *back,
				       uint32_t nodeid)
{
	struct incident *incident = incident_open_at(departure->diagnosis, departure->ring);

	incident->begin_ms = departure->begin_ms;
	set_return(departure, incident, back, nodeid);
	incident->was_dropped = true;
	incident_cite(incident, departure->token);
	return incident;
}

/* Nodes without a log that leave and return together have one cause. */
static void add_silent_companions(const struct departure *departure, struct incident *incident,
				  const struct log_node *node, const struct log_event *back)
{
	const struct ids *left = &departure->ring->fact->left, *failed = &departure->ring->fact->failed;

	for (uint32_t i = 0; !node->path && !departure->is_clean && i < left->count; i++) {
		const struct log_node *other = timeline_node(departure->timeline, left->list[i]);

		if (!other->path && ids_have(failed, other->nodeid) == ids_have(failed, node->nodeid) &&
		    find_return(departure, other->nodeid) == back && !is_covered(departure, other->nodeid))
			incident_add_node(incident, other);
	}
}

/* Other nodes than the DC log only the result of a fencing, which corosync holds back until the new ring. */
static bool may_follow_fencing(const struct departure *departure, const struct incident *incident)
{
	const struct log_event *fence = incident_cited(incident, KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), 0);

	return fence && fence->fact->kind == FACT_FENCED && fence->ms <= departure->ring->ms + SECOND_MS &&
	       !fence->fact->is_from_proxmox;
}

static void explain_other_node(const struct departure *departure, struct log_node *node)
{
	struct log_event *back = find_return(departure, node->nodeid);
	struct incident *incident = open_departure(departure, back, node->nodeid);
	enum fact_kind fencing = FACT_NONE;

	incident_add_node(incident, node);
	add_silent_companions(departure, incident, node, back);
	note_quorum(departure, incident);
	if (!explain_by_fencing(departure, incident, node)) {
		fencing = note_fencing(departure, incident, node, departure->begin_ms);
		explain_departure(departure, incident, node, back,
				  fencing == FACT_FENCED && first_of(departure, KIND(FACT_FENCED), NULL,
								     departure->begin_ms, incident->end_ms));
	}
	incident->is_plain_stop = incident->cause == CAUSE_CLEAN_STOP && departure->is_clean && fencing == FACT_NONE;
	if (incident->cause == CAUSE_UNKNOWN || incident->cause == CAUSE_NETWORK)
		note_dead_link(departure, incident, node);
	if (incident->cause == CAUSE_UNKNOWN && incident->nodes.count == 1 &&
	    may_follow_fencing(departure, incident)) {
		CLAIM(incident, VARIANT_SILENT_OR_FENCED, .node = node);
		fencing = FACT_NONE;
	}
	add_outcome(departure, incident, node, fencing);
	add_peer_fencing(departure, incident, departure->ring->node);
	note_absence(departure, incident, node, back);
	explain_absence(departure, incident, node);
}

/* One of the others may stay away for a reason of its own. */
static uint32_t find_any_that_returns(const struct departure *departure)
{
	const struct ids *left = &departure->ring->fact->left;
	uint32_t i = 0;

	while (i + 1 < left->count && !find_return(departure, left->list[i]))
		i++;
	return left->list[i];
}

/* Nodes that were each alone can return one by one. */
static struct log_event *extend_to_last_return(const struct departure *departure, struct incident *incident,
					       struct log_event *back)
{
	for (uint32_t i = 0; back && i < incident->nodes.count; i++) {
		const uint32_t nodeid = incident->nodes.list[i];
		struct log_event *own =
			ids_have(&departure->ring->fact->left, nodeid) ? find_return(departure, nodeid) : NULL;

		if (own && own > back) {
			back = own;
			set_return(departure, incident, own, nodeid);
		}
	}
	return back;
}

static void explain_own_side(const struct departure *departure)
{
	const struct ids *left = &departure->ring->fact->left;
	struct log_node *node = departure->ring->node;
	const uint32_t first_back = find_any_that_returns(departure);
	struct log_event *back = find_return(departure, first_back);
	struct incident *incident = open_departure(departure, back, first_back);
	const struct event_query rings = {KIND(FACT_RING), NULL, departure->begin_ms,
					  departure->ring->ms + departure->timeline->consensus_ms};
	const struct log_event *other_side = NULL;

	EACH_MATCH(departure->timeline, ring, rings)
		if (ring->node != node && ids_have(&ring->fact->left, own_side_id(departure))) {
			other_side = ring;
			incident_cite(incident, ring);
			break;
		}
	if (!explain_by_pause(incident, node, departure->ring->ms)) {
		for (uint32_t i = 0; i < departure->stayed.count; i++)
			incident_add_node(incident, timeline_node(departure->timeline, departure->stayed.list[i]));
		incident_add_node(incident, node);
		if (explain_by_shared_network(departure, incident, rings))
			back = extend_to_last_return(departure, incident, back);
		else
			explain_by_network(departure, incident, node, other_side);
	}
	if (incident->cause == CAUSE_NETWORK && left->count == 1)
		note_dead_link(departure, incident, timeline_node(departure->timeline, left->list[0]));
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
	       !find_other_side(departure, node) &&
	       (find_start(departure, node, NO_TIME) || node->last_ms <= departure->ring->ms ||
		node_state(departure->timeline, STATE_PAUSED, node, begin_ms, NO_TIME));
}

static bool has_given_up(const struct departure *departure)
{
	const struct event_query before = {KIND(FACT_RETRANSMIT), departure->ring->node,
					   departure->begin_ms - SLACK_MS, departure->ring->ms};

	return timeline_nearest(departure->timeline, before, SIGN_NEVER_RECEIVED, departure->ring->ms) != NULL;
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
	if (stayed == 1 && (pause || (ring->fact->left.count > 1 && has_given_up(departure)) ||
			    first_of(departure, KIND(FACT_NIC_DOWN), ring->node, departure->begin_ms - 5 * SECOND_MS,
				     departure->begin_ms + departure->timeline->token_ms)))
		return true;
	for (uint32_t i = 0; i < ring->fact->left.count; i++)
		if (shows_own_failure(departure, timeline_node(departure->timeline, ring->fact->left.list[i])))
			return false;
	return stayed < ring->fact->left.count &&
	       (ring->fact->list.count || ids_have(&ring->fact->left, ring->fact->nodeid) ||
		ring->fact->joined.count + 1 >= departure->timeline->cluster_size ||
		(quorum && !quorum->fact->number));
}

/* A node that came back while its fencing was under way leaves again. That is no new failure. */
static bool continue_fencing(const struct departure *departure, const struct log_node *node)
{
	EACH_RECENT(departure->diagnosis, incident) {
		const struct log_event *fence = incident_cited(incident, KIND(FACT_FENCED), 0);
		const struct log_event *back;

		if (!incident->was_dropped || !fence || !is_fence_of(departure, fence, node) ||
		    fence->ms <= incident->end_ms || fence->ms < departure->begin_ms - STOP_MS ||
		    fence->ms > departure->ring->ms + RESET_MS)
			continue;
		back = find_return(departure, node->nodeid);
		incident_cite(incident, departure->ring);
		CLAIM(incident, NOTE_FENCING_CONTINUED);
		set_return(departure, incident, back, node->nodeid);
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
	explain_events(&diagnosis->timeline, KINDS_TOKEN, ring->node, departure.begin_ms, ring->ms);
}

void find_departures(struct diagnosis *diagnosis)
{
	EACH_LOGGED(&diagnosis->timeline, event)
		if (event->fact->kind == FACT_RING && event->fact->left.count && !event->is_explained)
			explain_ring(diagnosis, event);
}
