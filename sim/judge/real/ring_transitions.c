/*
 * Follows each daemon from ring to ring, by its log. That shows whether it has noticed a peer's restart, and the
 * conditions of known defects.
 *
 * cpg-old-list:
 *   1. A ring breaks while a member has its process list queued.
 *   2. That member sends it on the next ring, before cpg's turn in the sync.
 *   3. This ring breaks too. The receivers apply the list in their next sync, also if its sender is gone.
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

#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"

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

static bool may_follow_short_recovery(const struct judge *judge, const struct real_check_node *node)
{
	return node->transition.from.seq && node->totem.lost_recovery && had_recent_fault(judge);
}

static uint64_t logged_nodes(const struct judge *judge, const char *list)
{
	uint64_t nodes = 0;

	for (uint32_t nodeid; daemon_log_next_id(&list, &nodeid);)
		nodes |= nodeid_bit(judge, nodeid);
	return nodes;
}

static void check_restart_is_seen(const struct judge *judge, uint32_t node, uint32_t peer)
{
	const struct ring_transition *own = &real_check_node(judge, node)->transition;
	const struct real_check_node *other = real_check_node(judge, peer);
	struct verdict verdict;

	/* If the peer has lost its stored ring id, its own first ring can have the id of a common one. */
	if (!(own->from_members & node_bit(peer)) || other->exit_ns <= own->from_ns ||
	    !ring_equal(other->transition.to, own->to) || !(other->transition.to_members & node_bit(node)) ||
	    ring_equal(other->transition.from, own->from))
		return;
	judge_exercise(judge, RULE_RESTART_IS_SEEN);
	if (own->joined & own->left & node_bit(peer) ||
	    !judge_breach(judge, &verdict, RULE_RESTART_IS_SEEN, node, NOBODY))
		return;
	say(verdict.expected,
	    "node " NODE_ID " logs that node " NODE_ID " has left and joined, because it has restarted",
	    judge_id(judge, node), judge_id(judge, peer));
	say(verdict.came, "it has passed from ");
	say_ring_id(verdict.came, own->from);
	say(verdict.came, " to ");
	say_ring_id(verdict.came, own->to);
	say(verdict.came, " without that");
	judge_tell(judge, &verdict);
}

static void note_unfinished_sync(struct ring_transition *own, const struct ring_transition *peer)
{
	own->peer_left_sync |= ring_equal(own->to, peer->to) && !peer->had_ended_sync;
}

void ring_transitions_new_ring(const struct judge *judge, struct vq_ring_id ring)
{
	struct real_checks *checks = real_checks(judge);
	struct real_check_node *node = real_check_node(judge, judge->seen->node);
	struct ring_transition *own = &node->transition;

	if (!some_sync_has_not_ended(judge) && !workload_has_backlog(judge))
		checks->has_split_sync = checks->has_short_recovery = 0;
	if (node->logs_sync)
		node->ghost_causes |= own->peer_left_sync ? GHOST_OF_OLD_LIST : GHOST_OF_SYNC;
	own->peer_left_sync = 0;
	own->from = own->to;
	own->to = ring;
	own->from_ns = node->sync_began_ns;
	own->joined = logged_nodes(judge, judge->logged->joined);
	own->left = logged_nodes(judge, judge->logged->left);
	own->from_members = own->to_members;
	own->to_members = (own->from_members & ~own->left) | own->joined;
	own->had_ended_sync = !node->logs_sync;
	checks->has_split_sync |= splits_sync(judge, own);
	checks->has_short_recovery |= may_follow_short_recovery(judge, node);
	for (uint32_t peer = 0; peer < judge->check->node_count; peer++)
		if (peer != judge->seen->node) { /* either may be the first to log the ring */
			check_restart_is_seen(judge, judge->seen->node, peer);
			check_restart_is_seen(judge, peer, judge->seen->node);
			note_unfinished_sync(own, &real_check_node(judge, peer)->transition);
			note_unfinished_sync(&real_check_node(judge, peer)->transition, own);
		}
}
