/* Causes that several kinds of incident have in common. */
#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/conf/knet_settings.h"
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define RETRANSMITS_MIN 3u
#define STANDARD_MTU 1500u
#define SYNC_MS (2 * SECOND_MS)
#define PAUSE_MAX_MS (24 * 60 * MINUTE_MS)
#define STUCK_MS (10 * SECOND_MS) /* a lossy path delivers a message much sooner */
#define NS_PER_MS 1000000

int64_t token_last_seen_ms(const struct log_timeline *timeline, const struct log_event *event)
{
	return event->ms - (event->fact->kind == FACT_LOST ? timeline->token_ms : event->fact->number);
}

/* corosync measures from its last check, which may have been well before the pause; the token is a closer bound. */
static int64_t pause_duration_ms(const struct log_timeline *timeline, const struct log_event *pause)
{
	const struct log_event *silence = timeline_first(
		timeline, (struct event_query){KIND(FACT_SILENCE), pause->node, pause->ms - 100, pause->ms + 100});

	return silence && silence->fact->number < pause->fact->number ? silence->fact->number : pause->fact->number;
}

static struct log_event *find_pause(const struct log_timeline *timeline, const struct log_node *node,
				    int64_t begin_ms, int64_t until_ms)
{
	const struct event_query query = {KINDS_PAUSE, node, begin_ms, until_ms + PAUSE_MAX_MS};
	struct log_event *found = NULL;

	/* "Process pause detected" also comes without a pause, when rings form in quick succession. */
	EACH_EVENT(timeline, pause, query)
	if (pause->ms - pause->fact->number <= begin_ms + timeline->token_ms / 2 + SECOND_MS &&
	    (!found || (found->fact->kind == pause->fact->kind ? pause->fact->number > found->fact->number
							       : pause->fact->kind == FACT_NOT_SCHEDULED)))
		found = pause;
	return found;
}

/* The others take their links to a paused node down. */
static void explain_links_to(const struct log_timeline *timeline, const struct log_event *pause, int64_t begin_ms)
{
	const struct event_query links = {KINDS_LINK, NULL, begin_ms, pause->ms + timeline->token_ms};

	EACH_EVENT(timeline, link, links)
	link->is_explained |=
		link->node == pause->node || link->fact->nodeid == pause->node->nodeid || !pause->node->nodeid;
}

bool explain_by_pause(struct diagnosis *diagnosis, struct incident *incident, const struct log_node *node,
		      int64_t until_ms)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *pause = find_pause(timeline, node, incident->begin_ms, until_ms);

	if (!pause || (pause->fact->kind == FACT_PROCESS_PAUSE && pause->fact->number < timeline->token_ms))
		return false;
	incident->duration_ms = pause_duration_ms(timeline, pause);
	incident_add_node(diagnosis, incident, pause->node);
	incident_cite(incident, pause);
	incident_conclude(diagnosis, incident, CAUSE_PAUSE,
			  pause->fact->kind == FACT_NOT_SCHEDULED ? CONFIDENCE_CERTAIN : CONFIDENCE_LIKELY,
			  "%s was paused: its corosync was not scheduled for %s",
			  timeline_label(timeline, pause->node), timeline_duration(timeline, incident->duration_ms));
	timeline_explain(timeline, (struct event_query){KINDS_PAUSE | KINDS_TOKEN, pause->node, pause->ms - SECOND_MS,
							pause->ms + timeline->token_ms});
	explain_links_to(timeline, pause, incident->begin_ms);
	incident->doubt =
		"corosync does not log why. Usual causes are a snapshot, backup or migration of a virtual "
		"machine, an overloaded hypervisor, and swapping. The hypervisor's task log or sar may show it.";
	if (incident->was_dropped && !timeline->is_token_assumed && pause->fact->number < timeline->token_ms) {
		incident->confidence = CONFIDENCE_GUESS;
		incident->doubt =
			"This pause is shorter than the token timeout, and drops no node by itself. More pauses "
			"followed, or the network or another node failed too. The logs of all nodes would settle it.";
	}
	return true;
}

const char *describe_kill(const struct log_timeline *timeline, const struct log_event *killed)
{
	const struct event_query query = {KIND(FACT_KILLED), killed->node, killed->ms - SYNC_MS,
					  killed->ms + SYNC_MS};

	EACH_EVENT(timeline, event, query)
	if (event->fact->detail == SIGN_OUT_OF_MEMORY)
		return "was killed by the kernel, which had run out of memory";
	else if (event->fact->detail == SIGN_KILLED_BY_PEER)
		return "exited at the request of a node, which dlm_controld, pvecm delnode or corosync-cfgtool -k "
		       "sends";
	else if (event->fact->detail == SIGN_SEGFAULT)
		return "crashed with a segmentation fault";
	else if (event->fact->detail == SIGN_STOP_HANGS)
		return "did not stop in time, and was killed by systemd";
	return "was killed, or crashed";
}

void note_quorum_losses(struct diagnosis *diagnosis, struct incident *incident, int64_t from_ms, int64_t to_ms)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query changes = {KIND(FACT_QUORATE), NULL, from_ms, to_ms};
	struct ids lost = {0};

	EACH_EVENT(timeline, change, changes)
	if (!change->fact->number && change->node->nodeid)
		ids_add(timeline->record, &lost, change->node->nodeid);
	else if (!change->fact->number)
		incident_note(diagnosis, &incident->effects, "%s lost quorum.",
			      timeline_label(timeline, change->node));
	if (lost.count)
		incident_note(diagnosis, &incident->effects, "%s lost quorum.", timeline_labels(timeline, &lost));
}

uint32_t links_down_before(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *earlier = event;
	uint32_t seen = 0, links = 0;

	for (uint32_t i = 0; i < LINK_EVENTS_MAX && earlier-- > timeline->events; i++) {
		uint32_t link = LINK_BIT(earlier);

		if (earlier->node == event->node && earlier->fact->kind == FACT_BOOT)
			break;
		if (earlier->node != event->node || !(KIND(earlier->fact->kind) & KINDS_LINK) ||
		    earlier->fact->nodeid != event->fact->nodeid)
			continue;
		links |= earlier->fact->kind == FACT_LINK_DOWN ? link & ~seen : 0;
		seen |= link;
	}
	return links;
}

/* Later lines of the link may belong to another incident. With knet, one that fails again has been up. */
bool stays_down(const struct log_timeline *timeline, const struct log_event *down, int64_t until_ms)
{
	const struct event_query later = {KINDS_LINK, down->node, down->ms, until_ms};

	EACH_EVENT(timeline, event, later)
	if (event > down && event->fact->nodeid == down->fact->nodeid && event->fact->number == down->fact->number &&
	    (event->fact->kind == FACT_LINK_UP || event->fact->nodeid))
		return false;
	return true;
}

bool is_peer_absent(const struct log_timeline *timeline, const struct log_event *event, bool only_stopped)
{
	const struct event_query before = {KIND(FACT_RING) | KIND(FACT_LINK_UP) |
						   (only_stopped ? 0 : KIND(FACT_UNREACHABLE)),
					   event->node, event->ms - MINUTE_MS, event->ms};
	const uint32_t peer = event->fact->nodeid;
	bool is_absent = false;

	for (const struct log_event *earlier = timeline_first(timeline, before); earlier && earlier < event;
	     earlier = timeline_next(timeline, earlier, before)) {
		const struct fact *fact = earlier->fact;

		if (fact->kind == FACT_RING && !peer && timeline->cluster_size == 2) /* corosync 2 names no peer */
			is_absent = fact->joined.count ? false : is_absent || fact->left.count > fact->failed.count;
		else if (fact->kind != FACT_RING)
			is_absent = fact->nodeid == peer ? fact->kind == FACT_UNREACHABLE : is_absent;
		else if (ids_have(&fact->joined, peer))
			is_absent = false;
		else if (ids_have(&fact->left, peer) && !ids_have(&fact->failed, peer))
			is_absent = true;
	}
	return is_absent;
}

/* knet's probing varies by a byte on a healthy path. The smallest header that a path adds is a VLAN tag. */
bool is_mtu_trouble(const struct log_event *event)
{
	const uint64_t vlan_tag_size = 4;

	return event->fact->kind == FACT_MTU_TROUBLE ||
	       (event->fact->kind == FACT_PATH_MTU && event->fact->number + vlan_tag_size <= event->fact->other);
}

struct log_event *find_mtu_trouble(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	const struct event_query query = {KINDS_MTU, NULL, from_ms, to_ms};

	EACH_EVENT(timeline, event, query)
	if (is_mtu_trouble(event))
		return event;
	return NULL;
}

bool is_real_retransmit(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query rings = {KIND(FACT_RING) | KIND(FACT_TRUNCATED_RING), NULL, event->ms - SYNC_MS,
					  event->ms + SYNC_MS};

	return event->fact->kind == FACT_RETRANSMIT &&
	       (event->fact->detail == SIGN_NEVER_RECEIVED || !timeline_first(timeline, rings));
}

bool is_same_retransmit(const struct log_event *one, const struct log_event *other)
{
	return !one->fact->detail && one->next_ring == other->next_ring &&
	       strcmp(one->fact->words, other->fact->words) == 0;
}

static bool is_stuck(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *before =
		timeline_last(timeline, (struct event_query){KIND(FACT_RETRANSMIT), event->node,
							     event->ms - SAME_LIST_MS, event->ms - STUCK_MS});
	const struct log_event *after =
		timeline_first(timeline, (struct event_query){KIND(FACT_RETRANSMIT), event->node,
							      event->ms + STUCK_MS, event->ms + SAME_LIST_MS});

	return (before && is_same_retransmit(event, before)) || (after && is_same_retransmit(event, after));
}

/* udpu logs each peer. */
static bool may_use_multicast(const struct log_timeline *timeline, const struct log_node *node)
{
	if (timeline->has_unicast ||
	    (timeline->conf &&
	     strcmp(conf_map_text(&timeline->conf->conf->map, "totem.transport", "udp"), "udp") != 0))
		return false;
	return timeline->is_corosync2 ? !(node->kinds & KIND(FACT_PEER)) : !timeline->has_knet;
}

bool explain_by_bad_path(struct diagnosis *diagnosis, struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query retransmits = {KIND(FACT_RETRANSMIT), NULL, incident->begin_ms - MINUTE_MS,
						until_ms};
	struct log_event *mtu = find_mtu_trouble(timeline, retransmits.from_ms, until_ms + MINUTE_MS);
	struct log_event *first = NULL;
	const uint32_t mtu_setting = timeline->conf && !timeline->has_knet
					     ? conf_map_number(&timeline->conf->conf->map, "totem.netmtu", 0)
					     : 0;
	uint32_t count = 0;
	bool has_stuck_list;

	for (struct log_event *event = timeline_first(timeline, retransmits); event && count < RETRANSMITS_MIN;
	     event = timeline_next(timeline, event, retransmits))
		if (is_real_retransmit(timeline, event)) {
			first = first ? first : event;
			count += event->fact->detail == SIGN_NEVER_RECEIVED ? RETRANSMITS_MIN : 1;
		}
	has_stuck_list = first && is_stuck(timeline, first);
	if (count < RETRANSMITS_MIN && !has_stuck_list)
		return false;
	incident_cite(incident, first);
	incident_cite(incident, timeline_nearest(timeline, retransmits, SIGN_NEVER_RECEIVED, until_ms));
	incident_cite(incident, mtu);
	timeline_explain(timeline, retransmits);
	if (mtu) {
		const struct log_node *peer = timeline_node(timeline, mtu->fact->nodeid);

		timeline_explain(timeline,
				 (struct event_query){KINDS_MTU, NULL, retransmits.from_ms, until_ms + MINUTE_MS});
		incident_conclude(diagnosis, incident, CAUSE_MTU, CONFIDENCE_LIKELY,
				  "the network dropped large packets: the MTU of the path from %s to %s is smaller "
				  "than that of the interfaces",
				  timeline_label(timeline, mtu->node),
				  peer ? timeline_label(timeline, peer)
				       : diagnosis_text(diagnosis, "node %u", mtu->fact->nodeid));
		incident->doubt =
			"Heavy packet loss gives the same messages. Between the nodes, ping -M do -s SIZE with "
			"the interface's MTU less 28 would settle it.";
		incident->remedy = "Give all interfaces and switches on the path the same MTU.";
		return true;
	}
	incident_conclude(diagnosis, incident, CAUSE_PACKET_LOSS, CONFIDENCE_LIKELY,
			  "the network lost packets, which corosync had to send again");
	incident->doubt =
		"A saturated link (backup, migration, storage), a bad cable, a node that is too slow, and a "
		"path that drops only large packets all look like this. The counters of ip -s link, and "
		"ping -M do -s SIZE between the nodes, would tell them apart.";
	if (has_stuck_list) {
		incident->summary = "the same messages never arrived, although the token passed";
		incident->doubt =
			"A path that drops only large packets is a usual cause. Between the nodes, ping -M do -s "
			"SIZE with the interface's MTU less 28 would show it. corosync can also stay stuck like this "
			"after a lossy link has recovered.";
	}
	if (mtu_setting > STANDARD_MTU)
		incident->doubt = diagnosis_text(
			diagnosis, "With netmtu: %u, first check that every card and switch passes jumbo frames. %s",
			mtu_setting, incident->doubt);
	if (!may_use_multicast(timeline, first->node))
		return true;
	if (timeline->is_corosync2)
		incident->doubt = diagnosis_text(
			diagnosis,
			"With multicast, the default of corosync 2, first suspect a switch that drops it (IGMP "
			"snooping without a querier): omping tests that, and transport: udpu avoids it. %s",
			incident->doubt);
	else if (!timeline_last(timeline, (struct event_query){KIND(FACT_RING), NULL, -NO_TIME, until_ms}))
		incident->doubt = diagnosis_text(diagnosis,
						 "%s If this is corosync 2 with multicast, a switch may drop that "
						 "(IGMP snooping without a querier): omping tests it.",
						 incident->doubt);
	return true;
}

/* The time that a node took to restart is no part of an outage. */
static bool has_restart(const struct log_timeline *timeline, const struct incident *incident, int64_t until_ms)
{
	const struct event_query starts = {KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT) | KIND(FACT_FENCED) |
						   KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET),
					   NULL, incident->event->ms, until_ms};

	EACH_EVENT(timeline, start, starts)
	{
		const struct log_node *node = timeline_subject(timeline, start);

		if (!node || ids_have(&incident->nodes, node->nodeid) ||
		    ids_have(&incident->event->fact->left, node->nodeid))
			return true;
	}
	return false;
}

const char *measure_outage(struct diagnosis *diagnosis, struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct knet_settings defaults =
		knet_settings_of_file(timeline->conf ? &timeline->conf->conf->map : NULL, 0);
	const struct knet_times times = knet_times(&defaults, timeline->token_ms);
	const int64_t begin_ms = incident->begin_ms;
	const struct log_event *up =
		timeline_first(timeline, (struct event_query){KIND(FACT_LINK_UP), NULL, begin_ms, until_ms});
	int64_t end_ms = up ? up->ms : until_ms, period_ms = (int64_t)times.period_ns / NS_PER_MS;

	/* Without a line about the token, only its timeout shows when the outage began. */
	if (until_ms == NO_TIME || timeline->lacks_times || has_restart(timeline, incident, end_ms) ||
	    (timeline->is_token_assumed &&
	     !timeline_first(timeline, (struct event_query){KINDS_TOKEN, NULL, begin_ms, until_ms})))
		return "";
	if (up)
		end_ms -= (times.pongs - 1) * period_ms;
	incident->duration_ms = end_ms - begin_ms > period_ms ? end_ms - begin_ms : period_ms;
	incident->may_be_shorter = !up; /* a new ring may form long after the network is back */
	return diagnosis_text(diagnosis, " for %s %s", up ? "about" : "up to",
			      timeline_duration(timeline, incident->duration_ms));
}
