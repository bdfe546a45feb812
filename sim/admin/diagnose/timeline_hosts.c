/* Matches hosts whose logs do not show their ids to the nodes that other logs name, by what happens at the same time. */
#include <stdlib.h>
#include <string.h>

#include "sim/admin/diagnose/timeline_steps.h"

#define LINK_TRIES_MAX 256u
#define WATCHDOG_MS (10 * SECOND_MS) /* from the expiry that Proxmox VE logs until the reset */

static bool is_unidentified(const struct log_node *node)
{
	return node && !node->path && !timeline_has_host_name(node);
}

static void merge_nodes(struct log_timeline *timeline, struct log_node *into, struct log_node *from)
{
	from->nodeid = into->nodeid;
	from->alias = into->name;
	from->has_status |= into->has_status;
	from->total_votes = into->total_votes;
	from->quorate_seq = into->quorate_seq;
	*into = *from;
	*from = (struct log_node){0};
	EACH_LOGGED(timeline, event)
		if (event->node == from)
			event->node = into;
}

/* NULL: none or several leave a ring in this period. */
static struct log_node *only_node_leaving(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	uint32_t nodeid = 0;

	EACH_EVENT(timeline, ring, KIND(FACT_RING), NULL, from_ms, to_ms)
		for (uint32_t i = 0; i < ring->fact->left.count; i++) {
			if (nodeid && nodeid != ring->fact->left.list[i])
				return NULL;
			nodeid = ring->fact->left.list[i];
		}
	return timeline_node(timeline, nodeid);
}

/* A host whose log does not show its id is the node that left a ring alone when that host was fenced. */
static void identify_fenced_hosts(struct log_timeline *timeline)
{
	EACH_LOGGED(timeline, ring) {
		const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), NULL,
						  ring->ms - MINUTE_MS,
						  ring->ms + (timeline->is_proxmox ? 2 : 1) * MINUTE_MS};
		struct log_node *left =
			ring->fact->left.count == 1 ? timeline_node(timeline, ring->fact->left.list[0]) : NULL;
		const struct log_event *fence = is_unidentified(left) ? timeline_first(timeline, query) : NULL;
		struct log_node *host = fence ? timeline_node_named(timeline, fence->fact->name) : NULL;

		if (host && !host->nodeid && host != ring->node &&
		    (!timeline->is_proxmox || only_node_leaving(timeline, ring->ms, fence->ms) == left))
			merge_nodes(timeline, left, host);
	}
}

/* NULL: none or several of the nodes that leave this ring are without a name. */
static struct log_node *only_unnamed_leaving(const struct log_timeline *timeline, const struct log_event *ring)
{
	struct log_node *found = NULL;

	EACH_EVENT(timeline, other, KIND(FACT_RING), ring->node, ring->ms - 2 * SECOND_MS, ring->ms + 2 * SECOND_MS)
		for (uint32_t i = 0; i < other->fact->left.count; i++) {
			struct log_node *node = timeline_node(timeline, other->fact->left.list[i]);

			if (is_unidentified(node) && found && found != node)
				return NULL;
			found = is_unidentified(node) ? node : found;
		}
	return found;
}

/* Pacemaker logs the name of each node that leaves a ring. NULL: it names none or several whose id is unknown. */
static const char *only_new_name_lost(const struct log_timeline *timeline, const struct log_event *ring)
{
	const char *name = NULL;

	EACH_EVENT(timeline, lost, KIND(FACT_PEER_LOST), ring->node, ring->ms - SECOND_MS, ring->ms + SECOND_MS) {
		const struct log_node *node = timeline_node_named(timeline, lost->fact->name);

		if (node && node->nodeid)
			continue;
		if (name && strcmp(name, lost->fact->name) != 0)
			return NULL;
		name = lost->fact->name;
	}
	return name;
}

static void identify_lost_hosts(struct log_timeline *timeline)
{
	EACH_LOGGED(timeline, ring) {
		struct log_node *left = ring->fact->left.count && !timeline->lacks_times
						? only_unnamed_leaving(timeline, ring)
						: NULL;
		const char *name = left ? only_new_name_lost(timeline, ring) : NULL;
		struct log_node *host = timeline_node_named(timeline, name);

		if (host && host != ring->node)
			merge_nodes(timeline, left, host);
		else if (name && !host)
			timeline_add_node(timeline, left->nodeid, name);
	}
}

/* Both ends of a link log its failure. 0: the others do not name exactly one node, or this host names it too. */
static uint32_t own_end_of(const struct log_timeline *timeline, const struct log_event *down)
{
	uint32_t nodeid = 0;
	struct ids peers = {0};
	bool is_simultaneous = false;

	EACH_EVENT(timeline, event, KIND(FACT_LINK_DOWN), NULL, down->ms - MINUTE_MS, down->ms + MINUTE_MS) {
		if (event->node == down->node)
			continue;
		if (nodeid && nodeid != event->fact->nodeid)
			return 0;
		nodeid = event->fact->nodeid;
		is_simultaneous |= event->fact->number == down->fact->number &&
				   llabs(event->ms - down->ms) <= timeline->token_ms;
	}
	EACH_EVENT(timeline, event, KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE), down->node, -NO_TIME, NO_TIME)
		if (event->fact->nodeid == nodeid)
			return 0;
		else if (event->fact->nodeid)
			ids_add(timeline->record, &peers, event->fact->nodeid);
	/* The other log may be cut, so this one must leave no choice. */
	return is_simultaneous && peers.count + 1 >= timeline->cluster_size ? nodeid : 0;
}

static void identify_link_ends(struct log_timeline *timeline)
{
	uint32_t tries = 0;

	for (const struct log_event *down = timeline->events;
	     down < timeline->events + timeline->count && tries < LINK_TRIES_MAX; down++) {
		struct log_node *own;

		if (down->fact->kind != FACT_LINK_DOWN || down->node->nodeid)
			continue;
		tries++;
		if (is_unidentified(own = timeline_node(timeline, own_end_of(timeline, down))))
			merge_nodes(timeline, own, down->node);
	}
}

/* When the others form their ring after this last message of a host; NO_TIME: it is no such message. */
static int64_t expected_ring_ms(const struct log_timeline *timeline, const struct log_event *end)
{
	const uint64_t silent_ends = KIND(FACT_KILLED) | KIND(FACT_SBD_RESET);

	if (KIND(end->fact->kind) & (KIND(FACT_OLD_CONFIG) | KIND(FACT_STOPPING)))
		return end->ms;
	if (KIND(end->fact->kind) & silent_ends || end->fact->detail == SIGN_NO_LIVENESS ||
	    end->fact->detail == SIGN_NEVER_RECEIVED)
		return end->ms + timeline->token_ms + timeline->consensus_ms;
	if (end->fact->kind == FACT_WATCHDOG_EXPIRED)
		return end->ms + WATCHDOG_MS + timeline->token_ms + timeline->consensus_ms;
	return NO_TIME;
}

/* No other host without an id ends at that time, and this one does not log the ring itself. */
static bool is_only_end(const struct log_timeline *timeline, const struct log_event *end, int64_t ring_ms)
{
	EACH_EVENT(timeline, event, KINDS_ALL, NULL, end->ms - MINUTE_MS, ring_ms + CLOCK_TOLERANCE_MS)
		if (event->node == end->node ? event->ms >= ring_ms - CLOCK_TOLERANCE_MS && event->fact->left.count
					     : !event->node->nodeid && expected_ring_ms(timeline, event) != NO_TIME)
			return false;
	return true;
}

/* Likewise, it is the node that left when the corosync of that host ended. */
static void identify_ended_hosts(struct log_timeline *timeline)
{
	EACH_LOGGED(timeline, end) {
		const int64_t ms = end->node->nodeid ? NO_TIME : expected_ring_ms(timeline, end);
		struct log_node *left =
			ms == NO_TIME ? NULL
				      : only_node_leaving(timeline, ms - CLOCK_TOLERANCE_MS, ms + CLOCK_TOLERANCE_MS);

		if (is_unidentified(left) && (end->fact->kind == FACT_OLD_CONFIG || is_only_end(timeline, end, ms)))
			merge_nodes(timeline, left, end->node);
	}
}

void timeline_identify_hosts(struct log_timeline *timeline)
{
	identify_lost_hosts(timeline);
	identify_fenced_hosts(timeline);
	identify_ended_hosts(timeline);
	identify_link_ends(timeline);
}
