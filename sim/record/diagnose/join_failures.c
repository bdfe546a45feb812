/* Why a node does not start, does not join, or ends by itself. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define EXIT_MS (10 * SECOND_MS)
#define RUN_MS (60 * MINUTE_MS) /* messages of one kind within this time are one incident */
#define JOIN_MS (20 * SECOND_MS)

static struct incident *open_for_node(struct diagnosis *diagnosis, struct log_event *event, int64_t within_ms)
{
	struct incident *incident = incident_open(diagnosis, event);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, event);
	timeline_explain(&diagnosis->timeline, (struct event_query){KIND(event->fact->kind), event->node, event->ms,
								    event->ms + within_ms});
	return incident;
}

static void explain_old_config(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, 0);
	const char *who = timeline_label(&diagnosis->timeline, event->node);
	const uint32_t own = event->fact->other, theirs = event->fact->number;

	incident->was_dropped = true;
	incident_note(diagnosis, &incident->effects,
		      "It does so at every start with that file, as soon as it meets the other nodes.");
	timeline_explain(&diagnosis->timeline,
			 (struct event_query){KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS});
	if (!theirs) {
		incident_conclude(diagnosis, incident, CAUSE_OLD_CONFIG, CONFIDENCE_CERTAIN,
				  "corosync on %s exited, because another node has a higher config_version", who);
		incident->remedy =
			"Compare /etc/corosync/corosync.conf on all nodes, copy the right one, and start corosync.";
		return;
	}
	if (own > theirs) {
		incident_conclude(
			diagnosis, incident, CAUSE_OLD_CONFIG, CONFIDENCE_CERTAIN,
			"corosync on %s exited, because it has config_version %u where another node runs with %u",
			who, own, theirs);
		incident->remedy =
			"Give all nodes the right corosync.conf, run corosync-cfgtool -R on a running one, "
			"and start corosync.";
		return;
	}
	incident_conclude(diagnosis, incident, CAUSE_OLD_CONFIG, CONFIDENCE_CERTAIN,
			  "%s had an old corosync.conf, with config_version %u where another node has %u, so its "
			  "corosync exited",
			  who, own, theirs);
	incident->remedy = diagnosis_text(
		diagnosis,
		"Copy /etc/corosync/corosync.conf from a node with version %u to %s, and start corosync there. If "
		"only one node has that version, first check that its file is the right one.%s",
		theirs, who,
		diagnosis->timeline.is_proxmox ? " /etc/pve/corosync.conf must have that version too." : "");
}

static void explain_bad_config(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = open_for_node(diagnosis, event, EXIT_MS);
	struct log_event *end = timeline_first(
		timeline, (struct event_query){KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS});

	incident_cite(incident, end);
	incident_conclude(diagnosis, incident, CAUSE_BAD_CONFIG, CONFIDENCE_CERTAIN,
			  "corosync on %s refused its configuration%s: \"%s\"", timeline_label(timeline, event->node),
			  end ? ", and exited" : "", event->fact->words);
	timeline_explain(timeline,
			 (struct event_query){KIND(FACT_ENDED), event->node, event->ms, event->ms + EXIT_MS});
	incident->remedy = "votesim check corosync.conf usually names the line, and what to write instead.";
}

/* It is alone, or another node that is not in its ring cannot read packets either. A scan reaches members too. */
static bool is_kept_out(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query around = {KIND(FACT_BAD_PACKET), NULL, event->ms - JOIN_MS, event->ms + JOIN_MS};
	const struct log_event *ring =
		timeline_last(timeline, (struct event_query){KIND(FACT_RING), event->node, -NO_TIME, around.to_ms});

	if (ring && ring->fact->list.count == 1)
		return true;
	EACH_EVENT(timeline, other, around)
	if (other->node != event->node && (!ring || (ring->fact->list.count && other->node->nodeid &&
						     !ids_have(&ring->fact->list, other->node->nodeid))))
		return true;
	return false;
}

static void explain_bad_packets(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, RUN_MS);
	const char *who = timeline_label(&diagnosis->timeline, event->node);

	if (event->fact->kind == FACT_REJECTED_PACKET) {
		incident_conclude(diagnosis, incident, CAUSE_NOT_JOINED, CONFIDENCE_CERTAIN,
				  "%s rejects packets from %s, an address that is not in its nodelist", who,
				  event->fact->place);
		incident->doubt =
			"Either the nodes' files differ, a node sends from another address than its ring "
			"address, or a removed node still runs. The corosync.conf of each node would settle it.";
		return;
	}
	incident_conclude(
		diagnosis, incident, CAUSE_WRONG_KEY, CONFIDENCE_LIKELY,
		"%s receives packets that it cannot decrypt or parse, as from a sender with another authkey, "
		"cipher, transport or major version",
		who);
	incident->has_running_peer = true;
	incident->doubt = diagnosis_text(
		diagnosis, "%ssha256sum /etc/corosync/authkey and the totem section on each node would settle it.",
		is_kept_out(&diagnosis->timeline, event)
			? "The line does not show what differs. "
			: "The sender may also belong to another cluster, or be a port scanner, which is harmless. ");
	if (diagnosis->timeline.is_corosync2 && diagnosis->timeline.has_corosync3)
		incident->doubt = "These logs are of both corosync 2 and 3, which cannot form one cluster. corosync "
				  "-v on each node would confirm that.";
}

static void explain_no_ring(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, RUN_MS);

	incident_conclude(diagnosis, incident, CAUSE_NOT_JOINED, CONFIDENCE_LIKELY,
			  "%s cannot form a ring: some of corosync's packets never arrive",
			  timeline_label(&diagnosis->timeline, event->node));
	incident->doubt =
		"A firewall on this node or on one that it hears, or blocked multicast, is the usual cause. "
		"tcpdump udp port 5405 on both ends would settle it.";
}

void find_refused_nodes(struct diagnosis *diagnosis)
{
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++) {
		struct log_event *event = &diagnosis->timeline.events[i];
		enum fact_kind kind = event->is_explained ? FACT_NONE : event->fact->kind;

		if (kind == FACT_OLD_CONFIG)
			explain_old_config(diagnosis, event);
		else if (kind == FACT_BAD_CONFIG)
			explain_bad_config(diagnosis, event);
		else if (kind == FACT_BAD_PACKET || kind == FACT_REJECTED_PACKET)
			explain_bad_packets(diagnosis, event);
		else if (kind == FACT_NO_RING)
			explain_no_ring(diagnosis, event);
	}
}

/* Another node whose corosync was running, by its own log, when this one had started. */
static const struct log_node *find_running_peer(const struct log_timeline *timeline, const struct log_event *ring)
{
	for (uint32_t i = 0; i < timeline->node_count; i++) {
		const struct log_node *other = &timeline->nodes[i];
		const struct log_event *last = timeline_last(
			timeline, (struct event_query){KIND(FACT_RING) | KIND(FACT_STOPPING) | KIND(FACT_ENDED),
						       other, ring->ms - RUN_MS, ring->ms + RUN_MS});

		if (other != ring->node && last && last->fact->kind == FACT_RING)
			return other;
	}
	return NULL;
}

static const char *state_of_peers(struct diagnosis *diagnosis, const struct log_node *peer, uint32_t peer_with_status)
{
	if (peer)
		return diagnosis_text(diagnosis, "%s seems to be running, so",
				      timeline_label(&diagnosis->timeline, peer));
	return peer_with_status ? diagnosis_text(diagnosis, "The status output shows corosync running on node %u, so",
						 peer_with_status)
				: "The others may be down, or";
}

/* The logs show no end of an outage that had cut it off before. */
static bool was_cut_off(const struct diagnosis *diagnosis, const struct log_event *boot)
{
	const struct incident *incident = diagnosis->latest;

	for (uint32_t i = 0; incident && i < RECENT_INCIDENTS; i++, incident = incident->next)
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
	const struct event_query after = {KINDS_ALL, node, boot->ms, NO_TIME};
	struct log_event *ring = NULL, *waiting = NULL, *link = NULL;
	struct log_event *fence = NULL; /* so it may have quorum after all */
	const struct log_node *peer;
	uint32_t peer_with_status;
	struct incident *incident;

	EACH_EVENT(timeline, event, after)
	{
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
	incident_conclude(diagnosis, incident, CAUSE_NOT_JOINED,
			  node->last_ms > boot->ms + JOIN_MS || waiting ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS,
			  "%s started, and its log shows %s after that%s", timeline_label(timeline, node),
			  link    ? "a working link, but no ring with another node"
			  : fence ? "no other node"
				  : "neither another node nor quorum",
			  waiting ? "; because of wait_for_all or two_node, it waits until it has seen all nodes"
				  : "");

	incident->is_lone_start = true;
	incident->is_observation = !waiting;
	peer = find_running_peer(timeline, ring);
	peer_with_status = status_of_other_partition(timeline, node->nodeid, 1);
	incident->has_running_peer = peer || peer_with_status || link;
	incident->remedy = waiting ? WAIT_FOR_ALL_REMEDY : NULL;
	incident->forces_quorum = waiting;
	incident->doubt = diagnosis_text(diagnosis,
					 "%s %sa wrong address or a firewall may be in the way. %s and the "
					 "corosync.conf and log of each node would settle it.",
					 state_of_peers(diagnosis, peer, peer_with_status),
					 timeline_may_use_key(timeline) ? "another authkey, " : "",
					 timeline_path_check(timeline));
	if (link) {
		incident_cite(incident, link);
		incident->doubt = "Small packets reach that peer. The path may drop large ones, or the nodes' files "
				  "may differ. "
				  "ping -M do -s SIZE, and the corosync.conf and log of each node, would settle it.";
	} else if (was_cut_off(diagnosis, boot)) {
		incident->doubt = diagnosis_text(diagnosis,
						 "The network outage from before its start may still last, or the "
						 "other side may be off. %s would settle it.",
						 timeline_path_check(timeline));
		incident->has_running_peer = true;
	}
	if (incident->confidence == CONFIDENCE_GUESS)
		incident->doubt = diagnosis_text(diagnosis, "The log may just end too early. %s", incident->doubt);
}

void note_nodelist(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct conf *conf = diagnosis->timeline.conf ? diagnosis->timeline.conf->conf : NULL;
	const uint32_t causes = CAUSE(CAUSE_NOT_JOINED) | CAUSE(CAUSE_NO_QUORUM);

	if (!conf || !(CAUSE(incident->cause) & causes || incident->peers.count))
		return;
	for (const struct conf_remark *remark = conf->remark; remark < conf->remark + conf->remark_count; remark++)
		for (uint32_t i = 0; remark->weighs && i < conf->node_count; i++)
			if (remark->line == conf->node_lines[i] && conf->names[i])
				incident_note(diagnosis, &incident->effects, "In corosync.conf, for %s: %s",
					      record_printable(diagnosis->timeline.record, conf->names[i],
							       strlen(conf->names[i])),
					      remark->finding);
}

static void explain_exit(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = open_for_node(diagnosis, event, EXIT_MS);

	incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_CERTAIN, "corosync on %s %s",
			  timeline_label(&diagnosis->timeline, event->node),
			  event->fact->kind == FACT_KILLED ? describe_kill(&diagnosis->timeline, event)
							   : "exited with an error");
	if (event->fact->kind == FACT_ENDED)
		incident->doubt = "votesim does not recognize a reason in these logs. corosync's last lines before "
				  "the exit usually state it; corosync -f prints them.";
	timeline_explain(&diagnosis->timeline, (struct event_query){KIND(FACT_KILLED) | KIND(FACT_ENDED), event->node,
								    event->ms, event->ms + EXIT_MS});
}

void find_lonely_nodes(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	bool *is_checked = take(&timeline->record->reading, timeline->node_count, sizeof *is_checked);

	for (uint32_t i = 0; i < timeline->count; i++)
		if (!timeline->events[i].is_explained &&
		    KIND(timeline->events[i].fact->kind) & (KIND(FACT_KILLED) | KIND(FACT_ENDED)))
			explain_exit(diagnosis, &timeline->events[i]);
	for (uint32_t i = timeline->count; i-- > 0;) {
		struct log_event *event = &timeline->events[i];

		if (event->fact->kind != FACT_BOOT || is_checked[event->node - timeline->nodes])
			continue;
		is_checked[event->node - timeline->nodes] = true;
		check_last_start(diagnosis, event->node, event);
	}
}
