/* The intervals in which each node was in a state, or a link down, computed once from the events that begin and end them. */
#include <stdlib.h>

#include "sim/admin/diagnose/timeline_steps.h"

/* An event of one of these kinds, or with this detail. */
struct state_edge {
	uint64_t kinds;
	uint32_t detail;
};

static const struct {
	struct state_edge begins, ends;
} states[STATE_COUNT] = {
	[STATE_RUNNING] = {{KIND(FACT_BOOT), 0}, {KIND(FACT_STOPPING) | KIND(FACT_ENDED), 0}},
	[STATE_MEMBER] = {{KIND(FACT_RING), 0}, {KIND(FACT_STOPPING) | KIND(FACT_ENDED), 0}},
	[STATE_PAUSED] = {{KINDS_PAUSE, 0}, {0, 0}},
	[STATE_NO_QUORUM] = {{KINDS_QUORUM, 0}, {KINDS_QUORUM, 0}},
	[STATE_STOPPING] = {{KIND(FACT_STOPPING), 0}, {KIND(FACT_BOOT), 0}},
	[STATE_PACEMAKER_STOPPING] = {{0, CHANGE_PACEMAKER_STOPS}, {KIND(FACT_BOOT), CHANGE_PACEMAKER_STARTS}},
	[STATE_PACEMAKER_STOPPED] = {{0, CHANGE_PACEMAKER_STOPPED}, {KIND(FACT_BOOT), CHANGE_PACEMAKER_STARTS}},
	[STATE_CARD_DOWN] = {{KIND(FACT_NIC_DOWN), 0}, {KIND(FACT_NIC_UP) | KIND(FACT_MACHINE_BOOT), 0}},
	[STATE_WAITS_FOR_DEVICE] = {{KIND(FACT_HAS_DEVICE), 0}, {KIND(FACT_SYNCED) | KIND(FACT_MEMBERS), 0}},
	[STATE_WATCHDOG_WARNED] = {{KINDS_WATCHDOG_WARNING, 0}, {KIND(FACT_SBD_HEALTHY), CHANGE_WATCHDOG_FED}},
	[STATE_SBD_NOT_FEEDING] = {{0, SIGN_NO_LIVENESS}, {KIND(FACT_SBD_HEALTHY), 0}},
	[STATE_HA_LOCK_LOST] = {{KIND(FACT_HA_LOCK_LOST), 0},
				{KIND(FACT_MACHINE_BOOT) | KIND(FACT_WATCHDOG_EXPIRED), 0}},
};

static bool is_edge(const struct state_edge *edge, const struct fact *fact)
{
	return KIND(fact->kind) & edge->kinds || (edge->detail && fact->detail == edge->detail);
}

static bool begins(enum logged_state state, const struct fact *fact)
{
	return is_edge(&states[state].begins, fact) && !(state == STATE_NO_QUORUM && fact->number);
}

static int compare_changes(const void *one, const void *other)
{
	const struct log_event *a = *(struct log_event *const *)one, *b = *(struct log_event *const *)other;

	return a->node != b->node ? (a->node < b->node ? -1 : 1) : (a > b) - (a < b);
}

static int compare_link_events(const void *one, const void *other)
{
	const struct log_event *a = *(struct log_event *const *)one, *b = *(struct log_event *const *)other;

	if (a->node == b->node && a->fact->nodeid != b->fact->nodeid)
		return a->fact->nodeid < b->fact->nodeid ? -1 : 1;
	return compare_changes(one, other);
}

/* The lines of one node about its links to one peer. With knet, which names the peer, a link that fails again has been up. */
static void find_link_intervals(const struct log_timeline *timeline, struct log_event **list, uint32_t count)
{
	struct log_event *ends[32] = {0};
	uint32_t down = 0;

	for (uint32_t i = 0; i < count; i++) {
		struct log_event *event = list[i];

		if (i && node_state(timeline, STATE_RUNNING, event->node, list[i - 1]->ms + 1, event->ms))
			down = 0;
		event->links_down = down;
		down = event->fact->kind == FACT_LINK_DOWN ? down | LINK_BIT(event) : down & ~LINK_BIT(event);
	}
	for (uint32_t i = count; i-- > 0;) {
		struct log_event **end = &ends[list[i]->fact->number & 31];

		list[i]->link_end = *end;
		*end = list[i]->fact->kind == FACT_LINK_UP || list[i]->fact->nodeid ? list[i] : *end;
	}
}

static void find_link_states(struct log_timeline *timeline)
{
	struct log_event **list = take(&timeline->record->reading, timeline->count, sizeof(struct log_event *));
	uint32_t count = 0;

	EACH_LOGGED(timeline, event)
		if (KIND(event->fact->kind) & KINDS_LINK)
			list[count++] = event;
	qsort(list, count, sizeof(struct log_event *), compare_link_events);
	for (uint32_t first = 0, end = 1; first < count; end++)
		if (end == count || list[end]->node != list[first]->node ||
		    list[end]->fact->nodeid != list[first]->fact->nodeid) {
			find_link_intervals(timeline, list + first, end - first);
			first = end;
		}
}

void timeline_find_states(struct log_timeline *timeline)
{
	for (enum logged_state state = 0; state < STATE_COUNT; state++) {
		struct state_changes *changes = &timeline->states[state];

		changes->list = take(&timeline->record->reading, timeline->count, sizeof(struct log_event *));
		EACH_LOGGED(timeline, event)
			if (is_edge(&states[state].begins, event->fact) || is_edge(&states[state].ends, event->fact))
				changes->list[changes->count++] = event;
		qsort(changes->list, changes->count, sizeof(struct log_event *), compare_changes);
	}
	find_link_states(timeline);
}

bool stays_down(const struct log_event *down, int64_t until_ms)
{
	return !down->link_end || down->link_end->ms > until_ms;
}

bool log_covers(const struct log_node *node, int64_t from_ms, int64_t to_ms)
{
	return node->first_ms < from_ms && node->last_ms >= to_ms;
}

struct log_event *node_state(const struct log_timeline *timeline, enum logged_state state,
			     const struct log_node *node, int64_t from_ms, int64_t to_ms)
{
	struct log_event *const *list = timeline->states[state].list, *last;
	uint32_t low = 0, high = timeline->states[state].count;

	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;

		if (list[middle]->node < node || (list[middle]->node == node && list[middle]->ms <= to_ms))
			low = middle + 1;
		else
			high = middle;
	}
	last = low ? list[low - 1] : NULL;
	return last && last->node == node && last->ms >= from_ms && begins(state, last->fact) ? last : NULL;
}
