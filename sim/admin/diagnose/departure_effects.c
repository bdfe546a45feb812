/* What followed when a node left: fencing, the loss of quorum, and its return. */
#include "sim/admin/diagnose/departure.h"

#define DEVICE_MS (2 * MINUTE_MS) /* a device that has not complained for so long may be connected again */

bool is_fence_of(const struct departure *departure, const struct log_event *fence, const struct log_node *node)
{
	const struct log_node *target = timeline_subject(departure->timeline, fence);

	return target ? target == node
		      : !timeline_has_host_name(node) && node != departure->ring->node &&
				departure->ring->fact->left.count == 1;
}

/* A request ends with the node that made it, such as the loser of a fence race. */
static bool has_lost_requester(const struct departure *departure, const struct log_event *plan, int64_t until_ms)
{
	EACH_EVENT(departure->timeline, event, KINDS_START | KIND(FACT_FENCED), NULL, plan->ms, until_ms)
		if (event->fact->kind == FACT_FENCED ? is_fence_of(departure, event, plan->node)
						     : event->node == plan->node)
			return true;
	return false;
}

/* The victim's sbd logs the command at once, and Pacemaker the result only after msgwait. */
static bool confirms_sbd_reset(const struct log_event *last, const struct log_event *fence)
{
	return last->fact->kind == FACT_FENCED && !last->fact->name && fence->fact->kind == FACT_FENCED &&
	       fence->fact->name && fence->ms - last->ms <= RESET_MS;
}

/* Returns the last thing known of its fencing, or FACT_NONE. */
enum fact_kind note_fencing(const struct departure *departure, struct incident *incident, struct log_node *node,
			    int64_t from_ms)
{
	struct event_query query = {KINDS_FENCE, NULL, from_ms, departure->ring->ms + FENCE_MS};
	const struct log_event *last = NULL, *failure = NULL;
	struct log_event *power_key;
	bool is_manual = false;
	bool was_decided_before = false; /* while the node was a member */

	EACH_MATCH(departure->timeline, fence, query) {
		/* A fencing that has been decided continues, even if the node comes back. */
		bool continues =
			last && ((last->fact->kind == FACT_FENCE_PLANNED &&
				  !has_lost_requester(departure, last, fence->ms)) ||
				 (last->fact->kind == fence->fact->kind && fence->ms - last->ms <= SLACK_MS) ||
				 confirms_sbd_reset(last, fence));
		bool is_late_failure = fence->fact->kind == FACT_FENCE_FAILED && !is_manual_fencing(fence) &&
				       fence->ms - RESET_MS <= incident->end_ms;

		if (fence->ms - SLACK_MS > incident->end_ms && !continues && !is_late_failure)
			break;
		if (!is_fence_of(departure, fence, node))
			continue;
		node->name = node->name ? node->name : fence->fact->name;
		fence->is_explained = true;
		if (fence->fact->kind == FACT_FENCE_FAILED && fence->ms > departure->ring->ms)
			query.to_ms = fence->ms + FENCE_MS; /* Pacemaker tries again */
		is_manual = last ? is_manual && !fence_reason(fence) : is_manual_fencing(fence);
		was_decided_before |= fence->ms < departure->ring->ms - SLACK_MS;
		if (last && (last->fact->kind == FACT_FENCED || last->fact->kind == fence->fact->kind ||
			     fence->fact->kind == FACT_FENCE_PLANNED))
			continue;
		last = fence;
		failure = !failure && fence->fact->kind == FACT_FENCE_FAILED ? fence : failure;
		incident_cite(incident, fence);
	}
	if (!last)
		return FACT_NONE;
	if (last->fact->kind == FACT_FENCE_PLANNED) {
		power_key =
			timeline_first_sign(departure->timeline, SIGN_POWER_KEY, node, last->ms, last->ms + RESET_MS);
		CLAIM(incident, incident_cite(incident, power_key) ? NOTE_POWER_KEY_FENCING : NOTE_FENCING_OPEN,
		      .node = node);
	} else if (last->fact->kind == FACT_FENCED) {
		CLAIM(incident, NOTE_FENCED, .node = node);
		if (failure && last->ms - failure->ms > MINUTE_MS && incident->end_ms >= last->ms)
			CLAIM(incident, NOTE_FENCED_LATE, .ms = last->ms - failure->ms);
		if (last->fact->name &&
		    incident_cite(incident, node_state(departure->timeline, STATE_SBD_NOT_FEEDING, node,
						       departure->begin_ms + SLACK_MS, last->ms)))
			CLAIM(incident, NOTE_SBD_FIRST);
	} else if (last->node != node && departure->timeline->cluster_size == 2 &&
		   is_failure_of_loser(departure->timeline, last)) {
		CLAIM(incident, NOTE_FENCING_FAILED, .node = node);
		return FACT_NONE;
	} else {
		CLAIM(incident,
		      is_manual && was_decided_before ? NOTE_FENCING_FAILED
		      : incident->end_ms == NO_TIME   ? NOTE_FENCING_BLOCKS
						      : NOTE_FENCING_BLOCKED,
		      .node = node);
	}
	return incident->fencing = last->fact->kind;
}

/* More nodes left a ring of its own afterwards, so that this departure was not the one that cost it quorum. */
static bool follows_other_departure(const struct departure *departure, const struct log_event *loss)
{
	const struct ids *left = &departure->ring->fact->left;

	EACH_EVENT(departure->timeline, ring, KIND(FACT_RING), loss->node, departure->ring->ms, loss->ms)
		for (uint32_t i = 0; ring > departure->ring && ring < loss && i < ring->fact->left.count; i++)
			if (!ids_have(left, ring->fact->left.list[i]) &&
			    ids_have(&departure->ring->fact->list,
				     ring->node->nodeid ? ring->node->nodeid : ring->fact->nodeid))
				return true;
	return false;
}

/* Nodes that left in the same ring are no part of the rest, whether or not they have the same cause. */
static bool has_remained(const struct departure *departure, const struct incident *incident, uint32_t nodeid)
{
	const struct ids *left = &departure->ring->fact->left;

	return !ids_have(&incident->nodes, nodeid) &&
	       !(incident->nodes.count && ids_have(left, incident->nodes.list[0]) && ids_have(left, nodeid));
}

static void note_extra_votes(const struct departure *departure, struct incident *incident)
{
	const struct scenario *conf = departure->timeline->conf;
	const struct vq_config *config = conf ? conf->nodes[0].config : NULL;

	for (uint32_t i = 0; config && i < config->node_count; i++) {
		const struct log_node *node = timeline_node(departure->timeline, config->nodes[i].nodeid);

		if (node && config->nodes[i].votes > 1 && ids_have(&departure->ring->fact->left, node->nodeid))
			CLAIM(incident, NOTE_EXTRA_VOTES, .node = node, .n = config->nodes[i].votes);
	}
}

void note_quorum(const struct departure *departure, struct incident *incident)
{
	const struct log_node *observer = departure->ring->node;
	struct ids lost = {0};

	incident->remaining = departure->ring->fact->list.count;
	EACH_EVENT(departure->timeline, change, KIND(FACT_QUORATE), NULL, departure->ring->ms - SECOND_MS,
		   departure->ring->ms + 30 * SECOND_MS) {
		if (change->fact->number || change->ms > incident->end_ms ||
		    follows_other_departure(departure, change))
			continue;
		if (!lost.count)
			incident_cite(incident, change);
		if (!change->node->nodeid && (change->node == observer || change->node->name))
			CLAIM(incident, NOTE_LOST_QUORUM, .name = change->node->name);
		if (!change->node->nodeid) {
			incident->cost_quorum |= change->node == observer && own_side_id(departure) &&
						 !ids_have(&incident->nodes, own_side_id(departure));
			continue;
		}
		ids_add(departure->timeline->record, &lost, change->node->nodeid);
		incident->cost_quorum |= has_remained(departure, incident, change->node->nodeid);
	}
	if (lost.count)
		CLAIM(incident, NOTE_LOST_QUORUM, .nodes = lost);
	if (incident->cost_quorum)
		note_extra_votes(departure, incident);
}

static bool is_own_fencing(const struct incident *incident)
{
	return incident->variant == VARIANT_LOST_RACE || incident->variant == VARIANT_FENCED_BY_PEER;
}

/* Of two equal sides that both kept running, neither is the one that left. */
static bool is_even_split(const struct departure *departure, const struct incident *incident)
{
	return 2 * departure->ring->fact->left.count == departure->timeline->cluster_size &&
	       (is_own_fencing(incident) ||
		(incident->cause == CAUSE_NETWORK && incident->confidence != CONFIDENCE_GUESS));
}

static void note_separation(const struct departure *departure, struct incident *incident,
			    const struct log_event *back)
{
	if (!back && status_shows_return(departure->timeline, &incident->nodes, departure->ring) &&
	    status_shows_return(departure->timeline, &departure->ring->fact->left, departure->ring))
		CLAIM(incident, NOTE_LATER_RING_IN_STATUS);
	else if (!back)
		CLAIM(incident, NOTE_STILL_APART);
	else
		CLAIM(incident, incident->lacks_return ? NOTE_MERGE_NOT_LOGGED : NOTE_ONE_RING_AGAIN,
		      .ms = back == departure->ring ? NO_TIME : back->ms - departure->ring->ms);
}

void note_absence(const struct departure *departure, struct incident *incident, const struct log_node *node,
		  const struct log_event *back)
{
	if (is_even_split(departure, incident) || incident->variant == VARIANT_LOST_ALL_OTHERS)
		note_separation(departure, incident, back);
	else if (!incident->is_plain_stop)
		incident_note_absence(incident, node);
}

/* What the other logs say about the same absence is no incident of its own. */
void explain_absence(const struct departure *departure, const struct incident *incident, const struct log_node *node)
{
	const struct log_timeline *timeline = departure->timeline;
	int64_t end_ms = incident->end_ms == NO_TIME ? NO_TIME : incident->end_ms + SLACK_MS;

	explain_events(timeline, KINDS_TOKEN | KIND(FACT_RETRANSMIT), NULL, departure->begin_ms,
		       departure->ring->ms + SECOND_MS);
	explain_events(timeline, KINDS_TOKEN | KIND(FACT_RING) | KIND(FACT_PROCESS_PAUSE), node, departure->begin_ms,
		       end_ms);
	EACH_EVENT(timeline, link, KINDS_LINK, NULL, departure->begin_ms - SLACK_MS,
		   end_ms == NO_TIME ? end_ms : end_ms + timeline->token_ms)
		link->is_explained |= link->node == node || ids_have(&incident->nodes, link->node->nodeid) ||
				      ids_have(&incident->nodes, link->fact->nodeid);
}

/* A link to the node that had failed long before, so that the cluster had less redundancy than it seemed. */
void note_dead_link(const struct departure *departure, struct incident *incident, const struct log_node *node)
{
	const struct log_timeline *timeline = departure->timeline;
	struct event_query query = {KINDS_LINK | KINDS_START, departure->ring->node, -NO_TIME, departure->ring->ms};
	struct log_event *event;
	uint32_t seen = 0; /* a bit for each link whose last state before the trouble is known */

	for (uint32_t i = 0; i < LINK_EVENTS_MAX && (event = timeline_last(timeline, query)); i++) {
		uint32_t link = LINK_BIT(event);

		if (KIND(event->fact->kind) & KINDS_START)
			return;
		query.to_ms = event->ms - 1;
		if (event->fact->nodeid != node->nodeid || seen & link)
			continue;
		if (event->fact->kind == FACT_LINK_DOWN && seen && event->ms < departure->begin_ms - MINUTE_MS &&
		    stays_down(event, departure->ring->ms)) {
			incident_cite(incident, event);
			CLAIM(incident, NOTE_DEAD_LINK, .node = node, .n = event->fact->number,
			      .ms = departure->begin_ms - event->ms);
			return;
		}
		seen |= link;
	}
}

/* node: NULL if the summary names no other. Returns false if the fencing has no known result. */
static bool add_fencing_outcome(struct incident *incident, enum fact_kind fencing, const struct log_node *node)
{
	const struct log_event *fence = incident_cited(incident, KIND(FACT_FENCED), 0);
	const bool is_late = fence && fence->ms > incident->end_ms && incident->cause == CAUSE_CRASH;

	if (fencing == FACT_FENCED)
		CLAIM(incident, is_late ? NOTE_THEN_CONFIRMED_LATE : NOTE_THEN_FENCED, .node = node);
	else if (fencing == FACT_FENCE_FAILED)
		CLAIM(incident, incident->end_ms == NO_TIME ? NOTE_THEN_BLOCKED : NOTE_THEN_NOT_FENCED, .node = node);
	return fencing == FACT_FENCED || fencing == FACT_FENCE_FAILED;
}

/* Of two nodes, either can be fenced, whichever had the fault. */
void add_peer_fencing(const struct departure *departure, struct incident *incident, struct log_node *peer)
{
	enum fact_kind fencing;

	if (departure->timeline->cluster_size != 2 || !is_even_split(departure, incident))
		return;
	fencing = note_fencing(departure, incident, peer, departure->begin_ms);
	if (!is_own_fencing(incident))
		add_fencing_outcome(incident, fencing, peer);
}

/* What the administrator has noticed belongs into the summary. */
void add_outcome(const struct departure *departure, struct incident *incident, const struct log_node *node,
		 enum fact_kind fencing)
{
	const bool is_split = is_even_split(departure, incident);
	const bool names_others =
		is_split || incident->variant == VARIANT_LOST_ALL_OTHERS || incident->nodes.count > 1;
	bool lacks_device = false;

	EACH_EVENT(departure->timeline, lost, KIND(FACT_DEVICE_LOST), NULL, departure->ring->ms - DEVICE_MS,
		   departure->ring->ms + STOP_MS)
		lacks_device |= !lost->is_explained && !ids_have(&incident->nodes, lost->node->nodeid);
	if (!add_fencing_outcome(incident, fencing, names_others ? node : NULL) && incident->cost_quorum)
		CLAIM(incident, lacks_device ? NOTE_THEN_NO_DEVICE_VOTE
				: is_split   ? NOTE_THEN_HALF_TOO_FEW
					     : NOTE_THEN_TOO_FEW);
	/* Nodes that left together are fenced one by one. */
	for (uint32_t i = 0; i < incident->nodes.count && departure->timeline->cluster_size > 2; i++) {
		struct log_node *other = timeline_node(departure->timeline, incident->nodes.list[i]);

		if (other != node)
			add_fencing_outcome(incident, note_fencing(departure, incident, other, departure->begin_ms),
					    other);
	}
}
