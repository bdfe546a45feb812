/*
 * Follows the conditions of the known defect split-sync:
 *
 *   1. A ring breaks when only some of its members have ended their sync.
 *   2. Members of both kinds pass to the same next ring, without the sender of the message that the others lack.
 *   3. They disagree about where a partly sent message continues, and drop frames: those of the next sync too.
 */
#include "sim/judge/real_checks.h"
#include "sim/judge/workload/workload_checks.h"

bool some_sync_has_not_ended(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->logs_sync)
			return true;
	return false;
}

void split_syncs_new_ring(const struct judge *judge, struct vq_ring_id ring)
{
	struct ring_transition *own = &real_check_node(judge, judge->seen->node)->transition;

	if (!some_sync_has_not_ended(judge) && !workload_has_backlog(judge))
		real_checks(judge)->has_split_sync = 0;
	own->from = own->to;
	own->to = ring;
	own->had_ended_sync = !real_check_node(judge, judge->seen->node)->logs_sync;
	for (uint32_t node = 0; node < judge->check->node_count && own->from.seq; node++) {
		const struct ring_transition *other = &real_check_node(judge, node)->transition;

		if (ring_equal(other->from, own->from) && ring_equal(other->to, ring) &&
		    other->had_ended_sync != own->had_ended_sync)
			real_checks(judge)->has_split_sync = 1;
	}
}
