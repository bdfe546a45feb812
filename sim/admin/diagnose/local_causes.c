/* Causes that several kinds of incident have in common. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/conf/knet_settings.h"
#include "sim/admin/diagnose/incident.h"

#define RETRANSMITS_MIN 3u
#define STANDARD_MTU 1500u
#define SYNC_MS (2 * SECOND_MS)
#define START_MS (10 * MINUTE_MS)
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
	const struct log_event *silence =
		first_event(timeline, KIND(FACT_SILENCE), pause->node, pause->ms - 100, pause->ms + 100);

	return silence && silence->fact->number < pause->fact->number ? silence->fact->number : pause->fact->number;
}

static struct log_event *find_pause(const struct log_timeline *timeline, const struct log_node *node,
				    int64_t begin_ms, int64_t until_ms)
{
	struct log_event *found = NULL;

	/* "Process pause detected" also comes without a pause, when rings form in quick succession. */
	EACH_EVENT(timeline, pause, KINDS_PAUSE, node, begin_ms, until_ms + PAUSE_MAX_MS)
		if (pause->ms - pause->fact->number <= begin_ms + timeline->token_ms / 2 + SECOND_MS &&
		    (!found || (found->fact->kind == pause->fact->kind ? pause->fact->number > found->fact->number
								       : pause->fact->kind == FACT_NOT_SCHEDULED)))
			found = pause;
	return found;
}

/* The others take their links to a paused node down. */
static void explain_links_to(const struct log_timeline *timeline, const struct log_event *pause, int64_t begin_ms)
{
	EACH_EVENT(timeline, link, KINDS_LINK, NULL, begin_ms, pause->ms + timeline->token_ms)
		link->is_explained |= link->node == pause->node || link->fact->nodeid == pause->node->nodeid ||
				      !pause->node->nodeid;
}

bool explain_by_pause(struct incident *incident, const struct log_node *node, int64_t until_ms)
{
	const struct log_timeline *timeline = incident->timeline;
	struct log_event *pause = find_pause(timeline, node, incident->begin_ms, until_ms);

	if (!pause || (pause->fact->kind == FACT_PROCESS_PAUSE && pause->fact->number < timeline->token_ms))
		return false;
	incident->duration_ms = pause_duration_ms(timeline, pause);
	incident_add_node(incident, pause->node);
	incident_cite(incident, pause);
	CLAIM(incident, VARIANT_PAUSED, .node = pause->node, .ms = incident->duration_ms);
	if (pause->fact->kind != FACT_NOT_SCHEDULED)
		incident->confidence = CONFIDENCE_LIKELY;
	explain_events(timeline, KINDS_PAUSE | KINDS_TOKEN, pause->node, pause->ms - SECOND_MS,
		       pause->ms + timeline->token_ms);
	explain_links_to(timeline, pause, incident->begin_ms);

	if (incident->was_dropped && !timeline->is_token_assumed && pause->fact->number < timeline->token_ms) {
		incident->confidence = CONFIDENCE_GUESS;
		CLAIM(incident, NOTE_PAUSE_TOO_SHORT);
	}
	return true;
}

void conclude_kill(struct incident *incident, const struct log_event *killed)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *boot =
		node_state(timeline, STATE_RUNNING, killed->node, killed->ms - START_MS, killed->ms);
	struct log_event *no_address = NULL;
	uint32_t sign = 0;

	/* The kernel, corosync and systemd each log it. */
	EACH_EVENT(timeline, event, KIND(FACT_KILLED), killed->node, killed->ms - SYNC_MS, killed->ms + SYNC_MS) {
		sign = sign ? sign : event->fact->detail;
		incident_cite(incident, event);
	}
	if (boot && sign == SIGN_ABORT)
		no_address = timeline_nearest(
			timeline,
			(struct event_query){KIND(FACT_NIC_DOWN), killed->node, boot->ms, boot->ms + SYNC_MS},
			SIGN_NO_ADDRESS, boot->ms);
	CLAIM(incident,
	      sign == SIGN_OUT_OF_MEMORY    ? VARIANT_OUT_OF_MEMORY
	      : sign == SIGN_KILLED_BY_PEER ? VARIANT_KILLED_BY_PEER
	      : sign == SIGN_SEGFAULT       ? VARIANT_SEGFAULT
	      : sign == SIGN_ABORT          ? VARIANT_ABORTED
	      : sign == SIGN_STOP_HANGS     ? VARIANT_STOP_HANGS
					    : VARIANT_KILLED,
	      .node = killed->node, .n = incident_cite(incident, no_address) != NULL);
}

void note_quorum_losses(struct incident *incident, int64_t from_ms, int64_t to_ms)
{
	const struct log_timeline *timeline = incident->timeline;
	struct ids lost = {0};

	EACH_EVENT(timeline, change, KIND(FACT_QUORATE), NULL, from_ms, to_ms)
		if (!change->fact->number && change->node->nodeid)
			ids_add(timeline->record, &lost, change->node->nodeid);
		else if (!change->fact->number)
			CLAIM(incident, NOTE_LOST_QUORUM, .node = change->node);
	if (lost.count)
		CLAIM(incident, NOTE_LOST_QUORUM, .nodes = lost);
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
	EACH_EVENT(timeline, event, KINDS_MTU, NULL, from_ms, to_ms)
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
	const struct log_event *before = last_event(timeline, KIND(FACT_RETRANSMIT), event->node,
						    event->ms - SAME_LIST_MS, event->ms - STUCK_MS);
	const struct log_event *after = first_event(timeline, KIND(FACT_RETRANSMIT), event->node,
						    event->ms + STUCK_MS, event->ms + SAME_LIST_MS);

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

bool explain_by_bad_path(struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = incident->timeline;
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
		explain_events(timeline, KINDS_MTU, NULL, retransmits.from_ms, until_ms + MINUTE_MS);
		CLAIM(incident, VARIANT_LARGE_PACKETS_LOST, .node = mtu->node,
		      .peer = timeline_node(timeline, mtu->fact->nodeid), .n = mtu->fact->nodeid);
		return true;
	}
	CLAIM(incident, has_stuck_list ? VARIANT_MESSAGES_STUCK : VARIANT_PACKETS_LOST);
	if (mtu_setting > STANDARD_MTU)
		CLAIM(incident, NOTE_JUMBO_FRAMES, .n = mtu_setting);
	if (may_use_multicast(timeline, first->node) &&
	    (timeline->is_corosync2 || !last_event(timeline, KIND(FACT_RING), NULL, -NO_TIME, until_ms)))
		CLAIM(incident, timeline->is_corosync2 ? NOTE_MULTICAST : NOTE_MAY_BE_MULTICAST);
	return true;
}

/* The time that a node took to restart is no part of an outage. */
static bool has_restart(const struct log_timeline *timeline, const struct incident *incident, int64_t until_ms)
{
	EACH_EVENT(timeline, start,
		   KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT) | KIND(FACT_FENCED) | KIND(FACT_WATCHDOG_EXPIRED) |
			   KIND(FACT_SBD_RESET),
		   NULL, incident->event->ms, until_ms) {
		const struct log_node *node = timeline_subject(timeline, start);

		if (!node || ids_have(&incident->nodes, node->nodeid) ||
		    ids_have(&incident->event->fact->left, node->nodeid))
			return true;
	}
	return false;
}

void measure_outage(struct incident *incident, int64_t until_ms)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct knet_settings defaults =
		knet_settings_of_file(timeline->conf ? &timeline->conf->conf->map : NULL, 0);
	const struct knet_times times = knet_times(&defaults, timeline->token_ms);
	const int64_t begin_ms = incident->begin_ms;
	const struct log_event *up = first_event(timeline, KIND(FACT_LINK_UP), NULL, begin_ms, until_ms);
	int64_t end_ms = up ? up->ms : until_ms, period_ms = (int64_t)times.period_ns / NS_PER_MS;

	/* Without a line about the token, only its timeout shows when the outage began. */
	if (until_ms == NO_TIME || incident->lacks_return || timeline->lacks_times ||
	    has_restart(timeline, incident, end_ms) ||
	    (timeline->is_token_assumed && !first_event(timeline, KINDS_TOKEN, NULL, begin_ms, until_ms)))
		return;
	if (up)
		end_ms -= (times.pongs - 1) * period_ms;
	incident->duration_ms = end_ms - begin_ms > period_ms ? end_ms - begin_ms : period_ms;
	incident->may_be_shorter = !up; /* a new ring may form long after the network is back */
}
