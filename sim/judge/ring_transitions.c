/*
 * Follows the conditions of two known defects, after which messages are lost and a sync may never end.
 *
 * split-sync:
 *   1. A ring breaks when only some of its members have ended their sync.
 *   2. Members of both kinds pass to the same next ring, without the sender of the message that the others lack.
 *   3. They drop frames, those of the next sync too.
 *
 * short-recovery:
 *   1. A recovery waits for retransmissions, and loses its token. Its ring id is never installed.
 *   2. The next recovery ends at once, although a member has not received its messages.
 */
#include "sim/judge/real_checks.h"
#include "sim/judge/workload/workload_checks.h"

#define RING_SEQ_STEP 4u

bool some_sync_has_not_ended(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->logs_sync)
			return true;
	return false;
}

static bool splits_sync(const struct judge *judge, const struct ring_transition *own)
{
	for (uint32_t node = 0; node < judge->check->node_count && own->from.seq; node++) {
		const struct ring_transition *other = &real_check_node(judge, node)->transition;

		if (ring_equal(other->from, own->from) && ring_equal(other->to, own->to) &&
		    other->had_ended_sync != own->had_ended_sync)
			return true;
	}
	return false;
}

static bool skips_ring_id(const struct judge *judge, struct vq_ring_id ring)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct ring_transition *other = &real_check_node(judge, node)->transition;
		const uint64_t before = ring_equal(other->to, ring) ? other->from.seq : other->to.seq;

		if (before + RING_SEQ_STEP == ring.seq)
			return false;
	}
	return true;
}

static bool may_follow_short_recovery(const struct judge *judge, const struct ring_transition *own)
{
	const struct real_checks *checks = real_checks(judge);
	const struct ring_timeouts *timeouts = &checks->clock.longest;

	return own->from.seq && skips_ring_id(judge, own->to) && had_recent_fault(judge) && checks->retransmit_ns &&
	       judge->seen->time_ns <= checks->retransmit_ns + 2 * timeouts->token_ns + timeouts->consensus_ns;
}

void ring_transitions_new_ring(const struct judge *judge, struct vq_ring_id ring)
{
	struct real_checks *checks = real_checks(judge);
	struct ring_transition *own = &real_check_node(judge, judge->seen->node)->transition;

	if (!some_sync_has_not_ended(judge) && !workload_has_backlog(judge))
		checks->has_split_sync = checks->has_short_recovery = 0;
	own->from = own->to;
	own->to = ring;
	own->had_ended_sync = !real_check_node(judge, judge->seen->node)->logs_sync;
	checks->has_split_sync |= splits_sync(judge, own);
	checks->has_short_recovery |= may_follow_short_recovery(judge, own);
}
