/*
 * Rules that only real daemons can violate: no packet storms, and, once settled, consistent process groups.
 */
#include "sim/judge/real/exemptions.h"

#include <string.h>

#include "sim/judge/real/workload/workload_checks.h"

size_t real_daemons_size(const struct scenario *scenario)
{
	return (size_t)scenario->node_count * ((scenario->node_count + 63) / 64) * 8;
}

/* The set of nodes with a process in the group, as this node sees it; empty until the node reports it. */
static uint64_t *group_of(const struct judge *judge, uint32_t node)
{
	return (uint64_t *)(void *)((char *)judge->check + judge->check->groups_at) +
	       (size_t)node * judge->check->words;
}

bool daemon_drops_joins(const struct judge *judge)
{
	const uint64_t false_pause_ns = real_checks(judge)->clock.false_pause_ns;

	return false_pause_ns && judge->seen->time_ns < false_pause_ns + STORM_REPORT_NS;
}

static void report_storm(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct verdict verdict;

	judge_exercise(judge, RULE_NO_STORM);
	if (check_is_waived(judge, CHECK_STORM) || !judge_breach(judge, &verdict, RULE_NO_STORM, seen->node, NOBODY))
		return;
	verdict.check = CHECK_STORM;
	say(verdict.expected, "node " NODE_ID " sends at most %llu packets in a second, besides its messages",
	    judge->scenario->nodes[seen->node].nodeid, (unsigned long long)seen->context);
	say(verdict.came, "it has sent %llu", (unsigned long long)seen->number);
	judge_tell(judge, &verdict);
}

/* Only a user's program may keep sending messages. */
static void check_rings_become_idle(const struct judge *judge)
{
	struct verdict verdict;

	if (!real_checks(judge)->clock.is_restless || judge->scenario->program_count || judge->scenario->pacemaker ||
	    check_is_waived(judge, CHECK_IDLE_RINGS) || !judge_breach(judge, &verdict, RULE_NO_STORM, NOBODY, NOBODY))
		return;
	verdict.check = CHECK_IDLE_RINGS;
	say(verdict.expected, "the rings deliver their messages, and become idle");
	say(verdict.came, "the token has not made two rotations without a message, a request for one or a backlog");
	judge_tell(judge, &verdict);
}

void real_daemons_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	uint64_t *group;

	if (seen->node >= judge->check->node_count)
		return;
	if (seen->kind == OBSERVE_STORM)
		report_storm(judge);
	if (seen->kind == OBSERVE_LOG || seen->kind == OBSERVE_NOTICE)
		expect_log_line(judge);
	group = group_of(judge, seen->node);
	if (seen->kind == OBSERVE_GROUP || seen->kind == OBSERVE_NODE_DOWN) {
		memset(group, 0, judge->check->words * 8);
		real_check_node(judge, seen->node)->group_double = 0;
	}
	for (uint32_t i = 0; seen->kind == OBSERVE_GROUP && i < seen->count; i++) {
		const uint32_t member = judge_index(judge, seen->nodes[i]);

		if (member != NOBODY && set_has(group, member))
			real_check_node(judge, seen->node)->group_double = (uint8_t)(1 + member);
		set_add(group, member);
	}
}

static void check_group_matches_ring(const struct judge *judge, uint32_t node)
{
	const uint64_t *group = group_of(judge, node), *ring = judge_ring(judge, node);
	const uint32_t doubled = real_check_node(judge, node)->group_double;
	struct verdict verdict;

	/* Groups are updated in the midst of a sync, before the monitor learns of the new ring. */
	if (!set_has(group, node) || judge_node(judge, node)->in_sync || real_check_node(judge, node)->logs_sync)
		return;
	judge_exercise(judge, RULE_PROCESS_GROUP);
	if ((!doubled && memcmp(group, ring, judge->check->words * 8) == 0) ||
	    !judge_breach(judge, &verdict, RULE_PROCESS_GROUP, node, NOBODY))
		return;
	say(verdict.expected, "a process group with one process on each node has those of the ring's members: ");
	say_set(verdict.expected, judge, ring);
	say(verdict.came, "node " NODE_ID " sees ", judge_id(judge, node));
	if (doubled) {
		say(verdict.came, "two processes on node " NODE_ID, judge_id(judge, doubled - 1));
		if (real_check_node(judge, doubled - 1)->exit_ns)
			verdict.variant = GROUP_HAS_RETURNED_PROCESS;
	} else {
		say(verdict.came, "processes on ");
		say_set(verdict.came, judge, group);
		if (!(*ring & ~*group))
			verdict.variant = GROUP_HAS_STALE_PROCESS;
	}
	judge_tell(judge, &verdict);
}

static bool is_on_a_ring(const struct judge *judge, uint32_t node)
{
	const struct seen_node *seen = judge_node(judge, node);

	return seen->up && !seen->paused && seen->rings;
}

/* An uninterrupted sync of all nodes replaces every process list. */
static void forget_ghosts(const struct judge *judge)
{
	const uint32_t count = judge->check->node_count;

	for (uint32_t node = 0; node < count; node++)
		if ((uint32_t)__builtin_popcountll(ring_members(judge, node)) != count ||
		    !real_check_node(judge, node)->transition.had_ended_sync)
			return;
	for (uint32_t node = 0; node < count && !real_checks(judge)->clock.has_timed_out; node++)
		real_check_node(judge, node)->ghost_causes = 0;
}

void real_daemons_settled(const struct judge *judge)
{
	check_rings_become_idle(judge);
	if (check_is_waived(judge, CHECK_MONITOR_GROUP))
		return;
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (is_on_a_ring(judge, i))
			check_group_matches_ring(judge, i);
	forget_ghosts(judge);
}
