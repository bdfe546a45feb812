/* What a node's log shows after trouble that may have ended by itself, or may have been repaired. */
#include <string.h>

#include "sim/admin/diagnose/incident.h"

struct recovery {
	uint64_t kinds; /* 0: no line shows one */
	int64_t after_ms;
	enum claim_id claim;
};

static struct recovery recovery_from(const struct incident *incident)
{
	const struct fact *fact = incident->event->fact;

	if (fact->kind == FACT_SBD_UNHEALTHY && incident->cause != CAUSE_WATCHDOG)
		return (struct recovery){KIND(FACT_SBD_HEALTHY), 0, NOTE_SBD_HEALTHY};
	if (fact->kind == FACT_HA_LOCK_LOST && incident->cause != CAUSE_WATCHDOG)
		return (struct recovery){KIND(FACT_CHANGE), 0, NOTE_WATCHDOG_FED};
	if (incident->cause == CAUSE_NO_QUORUM && fact->kind == FACT_BOOT)
		return (struct recovery){0};
	if (incident->cause == CAUSE_NO_QUORUM || fact->kind == FACT_OLD_CONFIG || fact->detail == STATEMENT_LOOPBACK)
		return (struct recovery){KINDS_QUORUM | KIND(FACT_CHANGE), EXIT_MS, NOTE_QUORUM_GAINED};
	if ((incident->cause == CAUSE_BAD_CONFIG && fact->detail != STATEMENT_RELOAD_REFUSED &&
	     fact->detail != STATEMENT_RELOAD_INVALID && fact->detail != STATEMENT_NEEDS_RESTART) ||
	    (incident->cause == CAUSE_CRASH && !incident->was_dropped))
		return (struct recovery){KIND(FACT_RING), 0, NOTE_COROSYNC_RAN};
	return (struct recovery){0};
}

/* sbd has a check for each disk, and others for the cluster. */
static bool ends(const struct log_event *trouble, const struct log_event *event)
{
	if (event->fact->kind == FACT_SBD_HEALTHY)
		return (trouble->fact->detail == STATEMENT_SBD_DISK) == (strstr(event->fact->words, "/dev/") != NULL);
	if (event->fact->kind == FACT_CHANGE)
		return event->fact->detail ==
		       (trouble->fact->kind == FACT_HA_LOCK_LOST ? CHANGE_WATCHDOG_FED : CHANGE_QUORUM_ACQUIRED);
	return event->fact->kind == FACT_RING || event->fact->number;
}

bool status_shows_return(const struct log_timeline *timeline, const struct ids *nodes, const struct log_event *ring)
{
	for (uint32_t i = 0; i < nodes->count; i++)
		if (timeline_node(timeline, nodes->list[i])->quorate_seq <= ring->fact->seq)
			return false;
	return nodes->count && ring->fact->seq;
}

static bool leaves_again(const struct log_timeline *timeline, const struct log_event *ring, uint32_t nodeid)
{
	EACH_EVENT(timeline, next, KIND(FACT_RING), ring->node, ring->ms, ring->ms + EXIT_MS)
		if (next > ring && ids_have(&next->fact->left, nodeid))
			return true;
	return false;
}

struct log_event *find_later_membership(const struct log_timeline *timeline, const struct log_node *node, int64_t ms)
{
	EACH_EVENT(timeline, ring, KIND(FACT_RING), NULL, ms, NO_TIME)
		if (ring->node != node && node->nodeid && ring->fact->list.count != 1 &&
		    (ids_have(&ring->fact->list, node->nodeid) || ids_have(&ring->fact->joined, node->nodeid)) &&
		    !leaves_again(timeline, ring, node->nodeid))
			return ring;
	return NULL;
}

/* The node's own log may end with its exit. */
static void note_later_membership(struct incident *incident, const struct log_event *trouble)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *before = last_event(timeline, KIND(FACT_RING), NULL, -NO_TIME, trouble->ms);
	struct log_event *ring = find_later_membership(timeline, trouble->node, trouble->ms + EXIT_MS);

	if (!ring && !(before && status_shows_return(timeline, &incident->nodes, before)))
		return;
	incident_cite(incident, ring);
	CLAIM(incident, ring ? NOTE_MEMBER_AGAIN : NOTE_MEMBER_IN_STATUS, .node = trouble->node);
}

static void note_later_join(struct incident *incident, const struct log_event *trouble)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *last = last_event(timeline, KIND(trouble->fact->kind), NULL, trouble->ms, NO_TIME);

	EACH_EVENT(timeline, ring, KIND(FACT_RING), NULL, last ? last->ms + 1 : NO_TIME, NO_TIME)
		if (ring->fact->joined.count && ring->fact->list.count > 1) {
			incident_cite(incident, ring);
			CLAIM(incident, NOTE_RING_AFTERWARDS, .nodes = ring->fact->list);
			return;
		}
}

/* A resource that starts ends only the states that kept it from starting. */
static bool ends_state(const struct fact *state, const struct fact *change)
{
	if (state->detail == STATEMENT_FENCING_DISABLED)
		return change->detail == CHANGE_FENCING_ENABLED;
	if (state->detail == STATEMENT_NO_FENCE_DEVICE)
		return change->detail == CHANGE_FENCING_DISABLED ||
		       (change->detail == CHANGE_RESOURCE_STARTED && strstr(state->words, "start-up disabled"));
	return change->detail == CHANGE_RESOURCE_STARTED && is_same_name(state->name, change->name);
}

/* These states are the whole cluster's, so any node's log can show their end. */
static void note_end_of_state(struct incident *incident, const struct log_event *trouble, int64_t last_ms)
{
	const uint32_t state = incident->variant;

	if (state != STATEMENT_NO_FENCE_DEVICE && state != STATEMENT_FENCING_DISABLED && state != STATEMENT_NOWHERE &&
	    state != STATEMENT_FATAL_FAILURE)
		return;
	EACH_EVENT(incident->timeline, event, KIND(FACT_CHANGE), NULL, last_ms, NO_TIME)
		if (event > trouble && ends_state(trouble->fact, event->fact)) {
			incident_cite(incident, event);
			CLAIM(incident,
			      event->fact->detail == CHANGE_RESOURCE_STARTED ? NOTE_RESOURCE_STARTED
									     : NOTE_FENCING_SWITCHED,
			      .name = event->fact->name, .place = event->fact->place,
			      .n = event->fact->detail == CHANGE_FENCING_ENABLED,
			      .ms = incident->repeats ? NO_TIME : event->ms - trouble->ms);
			return;
		}
}

void note_recovery(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *trouble = incident->repeats ? incident->last : incident->event;
	const struct recovery recovery = recovery_from(incident);
	const int64_t stated_ms = incident->repeats ? incident->last_stated_ms : incident->end_ms;
	const int64_t last_ms = is_stated(incident) && stated_ms > trouble->ms ? stated_ms : trouble->ms;

	EACH_EVENT(timeline, event, recovery.kinds, trouble->node, last_ms + recovery.after_ms,
		   recovery.kinds ? NO_TIME : -NO_TIME)
		if (event > trouble && ends(trouble, event)) {
			incident_cite(incident, event);
			CLAIM(incident, recovery.claim, .node = event->node,
			      .ms = incident->repeats ? NO_TIME : event->ms - trouble->ms);
			return;
		}
	if (trouble->fact->kind == FACT_OLD_CONFIG)
		note_later_membership(incident, trouble);
	else if (trouble->fact->kind == FACT_BAD_PACKET || trouble->fact->kind == FACT_REJECTED_PACKET)
		note_later_join(incident, trouble);
	else
		note_end_of_state(incident, trouble, last_ms);
}
