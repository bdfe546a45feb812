/*
 * The rings that each daemon has installed, from its log. Clients hear only of rings whose sync gets far enough, but what
 * totem promises depends on all of them: two nodes deliver the same messages if they pass from one ring to the same next.
 */
#include "sim/judge/real/workload/workload_checks.h"

const struct logged_ring *ring_history_at(const struct judge *judge, uint32_t node, uint32_t age)
{
	const struct workload_check_node *own = workload_node(judge, node);

	if (age >= own->ring_count || age >= HISTORY_RINGS)
		return NULL;
	return &own->rings[(own->ring_count - 1 - age) % HISTORY_RINGS];
}

/* NOBODY: it is not in the history. */
static uint32_t age_of(const struct judge *judge, uint32_t node, struct vq_ring_id id)
{
	const struct logged_ring *ring;

	for (uint32_t age = 0; (ring = ring_history_at(judge, node, age)); age++)
		if (ring_equal(ring->id, id))
			return age;
	return NOBODY;
}

static void add_ring(const struct judge *judge, uint32_t node, struct vq_ring_id id)
{
	struct workload_check_node *own = workload_node(judge, node);
	const struct logged_ring *last = ring_history_at(judge, node, 0);
	const uint64_t discarders = connections_new_ring(judge, id);

	if (last && id.seq <= last->id.seq) {
		segments_forget_leader(judge, judge_id(judge, node));
		own->ring_count = 0;
	}
	own->rings[own->ring_count++ % HISTORY_RINGS] =
		(struct logged_ring){.id = id, .discarders = discarders, .boot = own->exits};
	own->ring_ns = own->change_ns = judge->seen->time_ns;
}

void ring_history_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct workload_check_node *own = workload_node(judge, seen->node);

	if (seen->kind == OBSERVE_LOG && judge->logged->has_ring_id)
		add_ring(judge, seen->node, judge->logged->ring);
	if (seen->kind == OBSERVE_NODE_DOWN)
		own->exits++;
	if (seen->kind == OBSERVE_RING)
		own->ring_ns = seen->time_ns;
	if (seen->kind == OBSERVE_RING || seen->kind == OBSERVE_ACTIVATED || seen->kind == OBSERVE_PRIMARY)
		own->change_ns = seen->time_ns;
	/* A monitor that connects during a sync takes its snapshot for the end of that sync, so the log decides. */
	if (seen->kind == OBSERVE_LOG && own->ring_count && judge->logged->kind == DAEMON_LOG_SYNC_COMPLETED) {
		own->rings[(own->ring_count - 1) % HISTORY_RINGS].is_activated = 1;
		own->change_ns = seen->time_ns;
	}
}

bool ring_history_may_be_in_sync(const struct judge *judge, uint32_t node)
{
	const struct logged_ring *ring = ring_history_at(judge, node, 0);

	return !ring || !ring->is_activated || workload_node(judge, node)->change_ns == judge->seen->time_ns;
}

bool ring_history_is_current(const struct judge *judge, uint32_t node, struct vq_ring_id ring)
{
	return age_of(judge, node, ring) == 0 &&
	       ring_history_at(judge, node, 0)->boot == workload_node(judge, node)->exits;
}

uint64_t ring_history_discarded(const struct judge *judge, uint32_t node, struct vq_ring_id ring)
{
	uint64_t senders = 0;

	for (uint32_t sender = 0; sender < judge->check->node_count; sender++) {
		uint32_t age = age_of(judge, sender, ring);

		if (age == NOBODY || ring_history_at(judge, sender, age)->discarders & node_bit(node))
			senders |= node_bit(sender);
	}
	return senders;
}

bool ring_history_is_after_boot(const struct judge *judge, uint32_t node, struct vq_ring_id ring, uint32_t boot)
{
	uint32_t age = age_of(judge, node, ring);

	return age != NOBODY && ring_history_at(judge, node, age)->boot > boot;
}

struct vq_ring_id ring_history_next(const struct judge *judge, uint32_t node, struct vq_ring_id ring)
{
	uint32_t age = age_of(judge, node, ring);

	if (age == NOBODY || age == 0 ||
	    ring_history_at(judge, node, age)->boot != ring_history_at(judge, node, age - 1)->boot)
		return (struct vq_ring_id){0};
	return ring_history_at(judge, node, age - 1)->id;
}

bool ring_history_is_direct(const struct judge *judge, uint32_t node, struct vq_ring_id from, struct vq_ring_id to)
{
	return to.seq && ring_equal(ring_history_next(judge, node, from), to);
}

enum ring_path ring_history_compare(const struct judge *judge, uint32_t node, uint32_t other, struct vq_ring_id from,
				    struct vq_ring_id to)
{
	const uint32_t first = age_of(judge, node, from), last = age_of(judge, node, to);
	const uint32_t other_last = age_of(judge, other, to);

	if (first == NOBODY || last == NOBODY || other_last == NOBODY || first < last)
		return PATH_UNKNOWN;
	for (uint32_t back = 1; back <= first - last; back++) {
		const struct logged_ring *theirs = ring_history_at(judge, other, other_last + back);

		if (!theirs)
			return other_last + back < HISTORY_RINGS ? PATH_APART : PATH_UNKNOWN;
		if (!ring_equal(theirs->id, ring_history_at(judge, node, last + back)->id) ||
		    theirs->boot != ring_history_at(judge, other, other_last)->boot)
			return PATH_APART;
	}
	return PATH_SHARED;
}
