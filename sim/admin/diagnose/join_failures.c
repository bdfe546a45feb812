/* Why a node does not start, does not join, or ends by itself. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/admin/diagnose/incident.h"

#define RUN_MS (60 * MINUTE_MS) /* messages of one kind within this time are one incident */
#define JOIN_MS (20 * SECOND_MS)

static struct incident *open_for_node(struct diagnosis *diagnosis, struct log_event *event, int64_t within_ms)
{
	struct incident *incident = incident_open_at(diagnosis, event);

	incident_add_node(incident, event->node);
	explain_events(&diagnosis->timeline, KIND(event->fact->kind), event->node, event->ms, event->ms + within_ms);
	return incident;
}

static void explain_old_config(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, 0);
	const uint32_t own = event->fact->other, theirs = event->fact->number;

	incident->was_dropped = true;
	CLAIM(incident,
	      !theirs        ? VARIANT_OTHER_CONFIG
	      : own > theirs ? VARIANT_NEWER_CONFIG
			     : VARIANT_OLDER_CONFIG,
	      .node = event->node, .n = own, .m = theirs);
	CLAIM(incident, NOTE_AT_EVERY_START);
	explain_events(incident->timeline, KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS);
}

static void explain_bad_config(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = open_for_node(diagnosis, event, EXIT_MS);
	struct log_event *end = first_event(timeline, KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS);

	incident_cite(incident, end);
	CLAIM(incident, VARIANT_CONFIG_REFUSED, .node = event->node, .name = event->fact->words, .n = end != NULL);
	explain_events(timeline, KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS);
}

/* It is alone, or another node that is not in its ring cannot read packets either. A scan reaches members too. */
static bool is_kept_out(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query around = {KIND(FACT_BAD_PACKET), NULL, event->ms - JOIN_MS, event->ms + JOIN_MS};
	const struct log_event *ring = node_state(timeline, STATE_MEMBER, event->node, -NO_TIME, around.to_ms);

	if (ring && ring->fact->list.count == 1)
		return true;
	EACH_MATCH(timeline, other, around)
		if (other->node != event->node && (!ring || (ring->fact->list.count && other->node->nodeid &&
							     !ids_have(&ring->fact->list, other->node->nodeid))))
			return true;
	return false;
}

static void explain_bad_packets(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, RUN_MS);

	if (event->fact->kind == FACT_REJECTED_PACKET) {
		CLAIM(incident, VARIANT_PACKETS_REJECTED, .node = event->node, .place = event->fact->place);
		return;
	}
	CLAIM(incident, VARIANT_PACKETS_UNREADABLE, .node = event->node);
	CLAIM(incident,
	      diagnosis->timeline.is_corosync2 && diagnosis->timeline.has_corosync3 ? NOTE_TWO_VERSIONS
										    : NOTE_COMPARE_KEYS,
	      .n = is_kept_out(&diagnosis->timeline, event));
}

void find_refused_nodes(struct diagnosis *diagnosis)
{
	EACH_LOGGED(&diagnosis->timeline, event) {
		enum fact_kind kind = event->is_explained ? FACT_NONE : event->fact->kind;

		if (kind == FACT_OLD_CONFIG)
			explain_old_config(diagnosis, event);
		else if (kind == FACT_BAD_CONFIG)
			explain_bad_config(diagnosis, event);
		else if (kind == FACT_BAD_PACKET || kind == FACT_REJECTED_PACKET)
			explain_bad_packets(diagnosis, event);
		else if (kind == FACT_NO_RING)
			CLAIM(open_for_node(diagnosis, event, RUN_MS), VARIANT_NO_RING, .node = event->node);
	}
}

/* Another node whose corosync was running, by its own log, when this one had started. */
static const struct log_node *find_running_peer(const struct log_timeline *timeline, const struct log_event *ring)
{
	for (uint32_t i = 0; i < timeline->node_count; i++) {
		const struct log_node *other = &timeline->nodes[i];

		if (other != ring->node &&
		    node_state(timeline, STATE_MEMBER, other, ring->ms - RUN_MS, ring->ms + RUN_MS))
			return other;
	}
	return NULL;
}

/* The logs show no end of an outage that had cut it off before. */
static bool was_cut_off(const struct diagnosis *diagnosis, const struct log_event *boot)
{
	EACH_RECENT(diagnosis, incident)
		if (incident->cause == CAUSE_NETWORK && incident->end_ms == NO_TIME &&
		    incident->event->ms < boot->ms &&
		    (ids_have(&incident->nodes, boot->node->nodeid) || diagnosis->timeline.cluster_size == 2))
			return true;
	return false;
}

static bool shows_other_member(const struct fact *ring, const struct log_node *node)
{
	return ring->list.count > 1 || ring->joined.count > 1 ||
	       (ring->joined.count && node->nodeid && ring->joined.list[0] != node->nodeid && !ring->list.count);
}

/* Its last start, after which it met nobody and got no quorum. */
static void check_last_start(struct diagnosis *diagnosis, struct log_node *node, struct log_event *boot)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *ring = NULL, *waiting = NULL, *link = NULL;
	struct log_event *fence = NULL; /* so it may have quorum after all */
	const struct log_node *peer;
	uint32_t peer_with_status;
	struct incident *incident;

	EACH_EVENT(timeline, event, KINDS_ALL, node, boot->ms, NO_TIME) {
		const struct fact *fact = event->fact;

		if (event < boot || fact->kind == FACT_STATUS)
			continue;
		if ((fact->kind == FACT_RING && shows_other_member(fact, node)) ||
		    fact->detail == STATEMENT_LOOPBACK || fact->detail == STATEMENT_OTHER_VERSION ||
		    (fact->kind == FACT_QUORATE && fact->number) ||
		    KIND(fact->kind) & (KIND(FACT_STOPPING) | KIND(FACT_ENDED) | KIND(FACT_BAD_PACKET) |
					KIND(FACT_NO_RING) | KIND(FACT_TRUNCATED_RING) | KIND(FACT_OLD_CONFIG)))
			return;
		ring = !ring && fact->kind == FACT_RING ? event : ring;
		waiting = fact->kind == FACT_WAITING ? event : waiting;
		/* At a start, knet logs "Resetting MTU ... joined" also for the node itself. */
		link = fact->kind == FACT_LINK_UP && strstr(fact->words, " is up") ? event
		       : fact->kind == FACT_LINK_DOWN                              ? NULL
										   : link;
		fence = !fence && fact->kind == FACT_FENCE_PLANNED ? event : fence;
	}
	if (!ring || find_later_membership(timeline, node, ring->ms) ||
	    (ring->fact->seq && node->quorate_seq > ring->fact->seq))
		return;
	incident = open_for_node(diagnosis, ring, 0);
	incident_cite(incident, boot);
	incident_cite(incident, waiting);
	incident_cite(incident, fence);
	CLAIM(incident, VARIANT_LONE_START, .node = node);
	CLAIM(incident, incident_cite(incident, link) ? NOTE_LINK_BUT_NO_RING : NOTE_MET_NOBODY, .n = fence != NULL);
	if (waiting)
		CLAIM(incident, NOTE_WAITS_FOR_ALL);
	peer = find_running_peer(timeline, ring);
	peer_with_status = status_of_other_partition(timeline, node->nodeid, 1);
	if (!link)
		CLAIM(incident, was_cut_off(diagnosis, boot) ? NOTE_OUTAGE_MAY_LAST : NOTE_SOMETHING_IN_THE_WAY,
		      .peer = peer, .n = peer_with_status);
	if (node->last_ms <= boot->ms + JOIN_MS && !waiting) {
		incident->confidence = CONFIDENCE_GUESS;
		CLAIM(incident, NOTE_LOG_MAY_END_EARLY);
	}
}

void note_nodelist(struct incident *incident)
{
	const struct conf *conf = incident->timeline->conf ? incident->timeline->conf->conf : NULL;
	const uint32_t causes = CAUSE(CAUSE_NOT_JOINED) | CAUSE(CAUSE_NO_QUORUM);

	if (!conf || !(CAUSE(incident->cause) & causes || incident->peers.count))
		return;
	for (const struct conf_remark *remark = conf->remark; remark < conf->remark + conf->remark_count; remark++)
		for (uint32_t i = 0; remark->weighs && i < conf->node_count; i++)
			if (remark->line == conf->node_lines[i] && conf->names[i])
				CLAIM(incident, NOTE_NODELIST,
				      .place = record_printable(incident->timeline->record, conf->names[i],
								strlen(conf->names[i])),
				      .name = remark->finding);
}

static void explain_exit(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, EXIT_MS);

	if (event->fact->kind == FACT_KILLED)
		conclude_kill(incident, event);
	else
		CLAIM(incident, VARIANT_EXITED_UNEXPLAINED, .node = event->node);
	explain_events(&diagnosis->timeline, KIND(FACT_KILLED) | KIND(FACT_ENDED), event->node, event->ms,
		       event->ms + EXIT_MS);
}

void find_lonely_nodes(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	bool *is_checked = take(&timeline->record->reading, timeline->node_count, sizeof *is_checked);

	EACH_LOGGED(timeline, event)
		if (!event->is_explained && KIND(event->fact->kind) & (KIND(FACT_KILLED) | KIND(FACT_ENDED)))
			explain_exit(diagnosis, event);
	for (uint32_t i = timeline->count; i-- > 0;) {
		struct log_event *event = &timeline->events[i];

		if (event->fact->kind != FACT_BOOT || is_checked[event->node - timeline->nodes])
			continue;
		is_checked[event->node - timeline->nodes] = true;
		check_last_start(diagnosis, event->node, event);
	}
}
