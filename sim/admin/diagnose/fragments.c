/* Excerpts that show trouble, but lack the lines from which its cause would follow. */
#include <stdcountof.h>
#include <string.h>

#include "sim/admin/diagnose/incident.h"

#define AROUND_MS (2 * MINUTE_MS)
#define SAME_LOSS_MS (5 * SECOND_MS)
#define RESTART_MS (10 * MINUTE_MS)
#define LOST_PEERS_MAX 32u

/* Its own corosync has ended, which its other programs log as a loss of quorum and of all peers. */
static bool has_ended(const struct log_timeline *timeline, const struct log_event *event)
{
	const uint64_t ends = KIND(FACT_OLD_CONFIG) | KIND(FACT_STOPPING) | KIND(FACT_ENDED) | KIND(FACT_KILLED);

	return first_event(timeline, ends, event->node, event->ms - 10 * SECOND_MS, event->ms + SECOND_MS) != NULL;
}

static struct log_event *find_quorum_gain(const struct log_timeline *timeline, const struct log_event *after)
{
	EACH_EVENT(timeline, change, KINDS_QUORUM, after->node, after->ms, NO_TIME)
		if (change > after && change->fact->number)
			return change;
	return NULL;
}

static void explain_quorum_loss(struct diagnosis *diagnosis, struct log_event *loss)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *gain = find_quorum_gain(timeline, loss);
	struct log_event *reload =
		last_event(timeline, KIND(FACT_RELOAD), loss->node, loss->ms - SECOND_MS, loss->ms);
	struct incident *incident = incident_open_at(diagnosis, loss);

	CLAIM(incident, incident_cite(incident, reload) ? VARIANT_QUORUM_LOST_AT_RELOAD : VARIANT_QUORUM_LOST,
	      .node = loss->node);
	if (!incident_cite(incident, gain))
		return;
	incident->end_ms = gain->ms;
	CLAIM(incident, NOTE_QUORUM_RETURNED, .ms = gain->ms - loss->ms);
}

/* The names of the peers that its node lost at that time, as a list. Returns how many they are. */
static uint32_t list_lost_peers(struct diagnosis *diagnosis, const struct log_event *loss, const char **list)
{
	const char *names[LOST_PEERS_MAX];
	uint32_t count = 0;

	EACH_EVENT(&diagnosis->timeline, event, KIND(FACT_PEER_LOST), loss->node, loss->ms, loss->ms + SECOND_MS) {
		uint32_t i = 0;

		while (i < count && strcmp(names[i], event->fact->name) != 0)
			i++;
		if (i == count && count < LOST_PEERS_MAX)
			names[count++] = event->fact->name;
	}
	*list = "";
	for (uint32_t i = 0; i < count; i++)
		*list = diagnosis_text(diagnosis, "%s%s%s", *list,
				       !i              ? ""
				       : i + 1 < count ? ", "
						       : " and ",
				       names[i]);
	return count;
}

/* So it looks to a node that returns from a pause. */
static bool is_back_at_once(const struct log_timeline *timeline, const struct log_event *loss)
{
	EACH_EVENT(timeline, change, KIND(FACT_CHANGE), loss->node, loss->ms, loss->ms + SECOND_MS)
		if (change > loss && change->fact->detail == CHANGE_PEER_IS_MEMBER &&
		    strcmp(change->fact->name, loss->fact->name) == 0)
			return true;
	return false;
}

static struct log_event *find_peer_stop(const struct log_timeline *timeline, const struct log_event *loss)
{
	EACH_EVENT(timeline, change, KIND(FACT_CHANGE), NULL, loss->ms - SAME_LOSS_MS, loss->ms + SECOND_MS)
		if (change->fact->detail == CHANGE_PEER_STOPS && strcmp(change->fact->name, loss->fact->name) == 0)
			return change;
	return NULL;
}

/* A node that is cut off logs all others as lost, so the log that has lost the fewest is the best witness. */
static void explain_lost_peers(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KIND(FACT_PEER_LOST), NULL, first->ms, first->ms + SAME_LOSS_MS};
	struct log_event *best = first;
	struct incident *incident;
	const char *peers, *others;
	uint32_t fewest = list_lost_peers(diagnosis, first, &peers);

	EACH_MATCH(timeline, loss, query) {
		bool is_first_of_log = fewest > 1 && loss == first_event(timeline, query.kinds, loss->node,
									 query.from_ms, query.to_ms);
		uint32_t count = is_first_of_log ? list_lost_peers(diagnosis, loss, &others) : fewest;

		if (count >= fewest)
			continue;
		best = loss;
		fewest = count;
		peers = others;
	}
	incident = incident_open_at(diagnosis, best);
	if (fewest == 1 && incident_cite(incident, find_peer_stop(timeline, best)))
		CLAIM(incident, VARIANT_PEER_SHUT_DOWN, .name = peers);
	else if (fewest == 1 && !is_back_at_once(timeline, best))
		CLAIM(incident, VARIANT_PEER_LEFT, .name = peers);
	else
		CLAIM(incident, fewest == 1 ? VARIANT_PEER_LOST : VARIANT_PEERS_LOST, .node = best->node,
		      .name = peers);
}

static void find_lost_members(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event) {
		const struct fact *fact = event->fact;
		bool is_quorum_loss = KIND(fact->kind) & KINDS_QUORUM && !fact->number;

		if (event->is_explained ||
		    !(is_quorum_loss || fact->kind == FACT_PEER_LOST || fact->kind == FACT_FAILED) ||
		    timeline_has_departure(timeline, event->ms - AROUND_MS, event->ms + AROUND_MS) ||
		    has_ended(timeline, event))
			continue;
		if (is_quorum_loss)
			explain_quorum_loss(diagnosis, event);
		else if (fact->kind == FACT_PEER_LOST)
			explain_lost_peers(diagnosis, event);
		else if (fact->list.count)
			CLAIM(incident_open_at(diagnosis, event), VARIANT_PEERS_FAILED, .nodes = fact->list);
		explain_events(timeline, is_quorum_loss ? KINDS_QUORUM : KIND(FACT_PEER_LOST) | KIND(FACT_FAILED),
			       NULL, event->ms, event->ms + SAME_LOSS_MS);
	}
}

/* The same lines are logged during every boot, until corosync is up and has quorum. */
static bool has_lasted(const struct log_timeline *timeline, const struct log_event *event)
{
	return !first_event(timeline, KIND(FACT_RING) | KIND(FACT_QUORATE) | KIND(FACT_MEMBERS), event->node,
			    event->ms - SECOND_MS, NO_TIME) &&
	       !first_event(timeline, KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN), event->node, event->ms - AROUND_MS,
			    event->ms + SECOND_MS) &&
	       !find_quorum_gain(timeline, event);
}

/* Each start logs several lines. A stopping corosync may still complete a ring. */
static bool starts_without_stop(const struct log_timeline *timeline, const struct log_event *start)
{
	const uint64_t ends = KIND(FACT_STOPPING) | KIND(FACT_STOPPED) | KIND(FACT_SHUTDOWN) | KIND(FACT_ENDED);
	const struct log_event *last =
		last_event(timeline, KIND(FACT_SYNCED) | KIND(FACT_BOOT), start->node, -NO_TIME, start->ms - 1);

	return last && last->fact->kind == FACT_SYNCED &&
	       !first_event(timeline, ends, start->node, last->ms - AROUND_MS, start->ms);
}

static bool is_restart_explained(const struct log_timeline *timeline, const struct log_event *from,
				 const struct log_event *start)
{
	const uint64_t ends =
		KIND(FACT_KILLED) | KIND(FACT_SBD_RESET) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_OLD_CONFIG);

	EACH_EVENT(timeline, event, ends | KIND(FACT_FENCED) | KIND(FACT_MACHINE_BOOT), NULL, from->ms, start->ms)
		if (timeline_subject(timeline, event) == start->node &&
		    (event->fact->kind != FACT_MACHINE_BOOT || event->is_explained))
			return true;
	return false;
}

void note_own_restart(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *ring = incident->event;
	const int64_t until_ms = ring->ms + RESTART_MS < incident->end_ms ? ring->ms + RESTART_MS : incident->end_ms;
	struct log_event *start = first_event(timeline, KIND(FACT_BOOT), ring->node, ring->ms + 1, until_ms);

	if (!incident->was_dropped || incident->repeats || incident->dated_by || !start ||
	    is_restart_explained(timeline, ring, start) || !starts_without_stop(timeline, start))
		return;
	incident_cite(incident, start);
	CLAIM(incident, NOTE_OWN_RESTART, .node = ring->node);
}

static bool is_unannounced_boot(const struct log_timeline *timeline, const struct log_event *boot)
{
	return !*boot->fact->time.text && boot->fact->line > 2 &&
	       !last_event(timeline, KIND(FACT_SHUTDOWN) | KIND(FACT_STOPPING), boot->node, -NO_TIME, boot->ms);
}

static bool stays_unreachable(const struct log_timeline *timeline, const struct log_event *event)
{
	EACH_EVENT(timeline, next, KIND(FACT_LINK_UP) | KIND(FACT_RING), event->node, event->ms, NO_TIME)
		if (next->fact->kind == FACT_LINK_UP || ids_have(&next->fact->list, event->fact->nodeid))
			return false;
	return true;
}

static bool keeps_waiting(const struct log_timeline *timeline, const struct log_event *event)
{
	return !first_event(timeline, KIND(FACT_QUORATE), event->node, event->ms, NO_TIME);
}

static bool keeps_running(const struct log_timeline *timeline, const struct log_event *event)
{
	return !first_event(timeline, KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN), event->node, event->ms,
			    event->ms + SAME_LOSS_MS);
}

static bool keeps_pacemaker(const struct log_timeline *timeline, const struct log_event *event)
{
	return !is_pacemaker_stopping(timeline, event->node, event->ms);
}

/* Lines that are reported only if nothing else happened. */
static const struct weak_sign {
	enum fact_kind kind; /* FACT_SIGN: the detail decides */
	uint32_t detail;
	enum claim_id variant;
	bool (*holds)(const struct log_timeline *timeline, const struct log_event *event); /* NULL: always */
} weak_signs[] = {
	{FACT_MACHINE_BOOT, 0, VARIANT_REBOOTED, is_unannounced_boot},
	{FACT_BOOT, 0, VARIANT_RESTARTED, starts_without_stop},
	{FACT_UNREACHABLE, 0, VARIANT_NO_WORKING_LINK, stays_unreachable},
	{FACT_WAITING, 0, VARIANT_WAITING, keeps_waiting},
	{FACT_HA_LOCK_LOST, 0, VARIANT_HA_LOCK_LOST, NULL},
	{FACT_SBD_UNHEALTHY, 0, VARIANT_SBD_UNHEALTHY, keeps_running},
	{FACT_STALL, 0, VARIANT_KERNEL_STALL, NULL},
	{FACT_PROCESS_PAUSE, 0, VARIANT_PROCESS_PAUSE, NULL},
	{FACT_CPG_STUCK, 0, VARIANT_CPG_RETRIES, NULL},
	{FACT_NIC_DOWN, SIGN_CARD_HANGS, VARIANT_CARD_HANG, NULL},
	{FACT_SIGN, SIGN_POWER_KEY, VARIANT_POWER_KEY, NULL},
	{FACT_SIGN, SIGN_NO_QUORUM, VARIANT_PVE_READ_ONLY, has_lasted},
	{FACT_SIGN, SIGN_NO_COROSYNC, VARIANT_NO_COROSYNC, has_lasted},
	{FACT_SIGN, SIGN_CPG_FAILS, VARIANT_CPG_FAILS, has_lasted},
	{FACT_SIGN, SIGN_DEVICE_START_FAILED, VARIANT_DEVICE_NOT_STARTED, has_lasted},
	{FACT_SIGN, SIGN_START_FAILED, VARIANT_COROSYNC_NOT_STARTED, has_lasted},
	{FACT_SIGN, SIGN_OFFLINE, VARIANT_OFFLINE, NULL},
	{FACT_SIGN, SIGN_STANDBY, VARIANT_IN_STANDBY, NULL},
	{FACT_SIGN, SIGN_PENDING, VARIANT_PENDING, NULL},
	{FACT_SIGN, SIGN_DISABLED, VARIANT_DISABLED, NULL},
	{FACT_SIGN, SIGN_PUT_IN_STANDBY, VARIANT_PUT_IN_STANDBY, NULL},
	{FACT_SIGN, SIGN_BANNED, VARIANT_BANNED, NULL},
	{FACT_SIGN, SIGN_NOT_RUNNING, VARIANT_NOT_RUNNING, NULL},
	{FACT_SIGN, SIGN_NO_NODE, VARIANT_STOPPED_FOR_NO_NODE, keeps_pacemaker},
};

static void explain_weak_sign(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct fact *fact = event->fact;

	for (const struct weak_sign *sign = weak_signs; sign < weak_signs + countof(weak_signs); sign++)
		if ((sign->detail ? fact->detail == sign->detail : fact->kind == sign->kind) &&
		    (!sign->holds || sign->holds(&diagnosis->timeline, event)))
			CLAIM(incident_open_at(diagnosis, event), sign->variant, .node = event->node,
			      .name = fact->name, .place = fact->place,
			      .peer = timeline_node(&diagnosis->timeline, fact->number), .n = fact->number);
}

static void explain_late_quorum(struct diagnosis *diagnosis, struct log_event *start)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const uint64_t kinds = KINDS_QUORUM | KIND(FACT_BOOT) | KIND(FACT_STOPPING);
	struct log_event *gain = next_event(timeline, start, kinds, start->node, NO_TIME);
	struct log_event *ring =
		gain ? node_state(timeline, STATE_MEMBER, start->node, start->ms, gain->ms - SAME_LOSS_MS) : NULL;
	struct incident *incident;

	if (!ring || !ring->fact->list.count || !(KIND(gain->fact->kind) & KINDS_QUORUM) || !gain->fact->number ||
	    gain->ms - start->ms < AROUND_MS || timeline->lacks_times)
		return;
	incident = incident_open_at(diagnosis, start);
	CLAIM(incident, VARIANT_LATE_QUORUM, .node = start->node, .nodes = ring->fact->list,
	      .ms = gain->ms - start->ms);
	incident_cite(incident, ring);
	incident_cite(incident, gain);
}

void note_standby(struct incident *incident)
{
	const uint32_t detail = incident->event->fact->detail;

	if (incident->cause != CAUSE_CLEAN_STOP && detail != STATEMENT_START_FAILED &&
	    detail != STATEMENT_PROMOTE_FAILED && detail != STATEMENT_FAIL_COUNT && detail != STATEMENT_NOWHERE)
		return;
	EACH_EVENT(incident->timeline, line, KIND(FACT_STATUS), NULL, STATUS_MS, NO_TIME)
		if (line->fact->detail == SIGN_STANDBY) {
			incident_cite(incident, line);
			CLAIM(incident, NOTE_STANDBY_IN_STATUS, .name = line->fact->name);
		}
}

void find_fragments(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	find_lost_members(diagnosis);
	for (uint32_t i = 0; i < timeline->count && !diagnosis->count; i++) {
		struct log_event *event = &timeline->events[i];

		explain_weak_sign(diagnosis, event);
		if (!diagnosis->count && event->fact->kind == FACT_BOOT)
			explain_late_quorum(diagnosis, event);
	}
}
