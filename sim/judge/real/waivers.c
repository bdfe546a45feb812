#include "sim/judge/real/waivers.h"

#include <stdcountof.h>

#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/real/workload/workload_checks.h"

static const enum rule_number *const rules_of_check[CHECK_COUNT] = {
	[CHECK_OTHER] = RULE_LIST(RULE_COUNT),
	[CHECK_RING_DEADLINE] = RULE_LIST(RULE_RING_IN_TIME, RULE_LEAVE_AT_ONCE),
	[CHECK_SYNC_DEADLINE] = RULE_LIST(RULE_RING_IN_TIME, RULE_LEAVE_AT_ONCE),
	[CHECK_RING_CAUSE] = RULE_LIST(RULE_RING_HAS_CAUSE),
	[CHECK_RING_ID_ORDER] = RULE_LIST(RULE_I8),
	[CHECK_RING_ID_REUSE] = RULE_LIST(RULE_I8),
	[CHECK_SETTLED_RINGS] = RULE_LIST(RULE_ONE_RING, RULE_SYNC_ENDS),
	[CHECK_INVARIANTS] = RULE_LIST(RULE_I1, RULE_I2, RULE_I3, RULE_I7),
	[CHECK_TWO_QUORATE] = RULE_LIST(RULE_I1),
	[CHECK_PENDING_CALLS] = RULE_LIST(RULE_ANSWERED),
	[CHECK_MONITOR_GROUP] = RULE_LIST(RULE_PROCESS_GROUP),
	[CHECK_SPIN] = RULE_LIST(RULE_NO_SPIN),
	[CHECK_STORM] = RULE_LIST(RULE_NO_STORM),
	[CHECK_SETTINGS] = RULE_LIST(RULE_SETTINGS),
	[CHECK_NODE_SETTINGS] = RULE_LIST(RULE_SETTINGS),
	[CHECK_PING_TIMERS] = RULE_LIST(RULE_SETTINGS),
	[CHECK_CIPHER] = RULE_LIST(RULE_SETTINGS),
	[CHECK_FIXED_KEYS] = RULE_LIST(RULE_SETTINGS),
	[CHECK_ADMIN_REPLY] = RULE_LIST(RULE_ANSWERED),
	[CHECK_SHUTDOWN_REPLY] = RULE_LIST(RULE_ANSWERED),
	[CHECK_KILL_REPLY] = RULE_LIST(RULE_ANSWERED),
	[CHECK_KILL_EXIT] = RULE_LIST(RULE_ANSWERED),
	[CHECK_FIGURES] = RULE_LIST(RULE_GETINFO, RULE_I2, RULE_I4, RULE_I5, RULE_NODE_STATES, RULE_MAJORITY,
				    RULE_TWO_NODE, RULE_WAIT_FOR_ALL, RULE_TIE_BREAKER, RULE_LAST_MAN, RULE_VOTES,
				    RULE_EXPECTED_VOTES, RULE_DOWNSCALE, RULE_SETEXPECTED, RULE_MASTER_WINS),
	[CHECK_OPTION_FLAGS] = RULE_LIST(RULE_GETINFO),
	[CHECK_EXACT_VOTES] = RULE_LIST(RULE_I2, RULE_I4, RULE_VOTES, RULE_EXPECTED_VOTES, RULE_SETEXPECTED),
	[CHECK_IDLE_RINGS] = RULE_LIST(RULE_NO_STORM),
	[CHECK_TRACKERS] = RULE_LIST(RULE_SNAPSHOT, RULE_EVERY_TRACKER, RULE_EXTRA_INFO),
	[CHECK_CALLBACK_COUNTS] = RULE_LIST(RULE_SNAPSHOT, RULE_EVERY_TRACKER),
	[CHECK_WORKLOAD_END] = RULE_LIST(RULE_CALL_COMPLETES, RULE_PROCESS_GROUP, RULE_CPG_DELIVERY),
	[CHECK_PROCESS_EVENTS] = RULE_LIST(RULE_CPG_INTEGRITY, RULE_CPG_FIFO, RULE_CPG_DELIVERY,
					   RULE_CPG_VIRTUAL_SYNCHRONY, RULE_CPG_CONFCHG, RULE_PROCESS_GROUP),
	[CHECK_FIRST_MESSAGES] = RULE_LIST(RULE_CPG_VIRTUAL_SYNCHRONY),
	[CHECK_NODE_WAS_AWAY] = RULE_LIST(RULE_CPG_CONFCHG),
	[CHECK_REFERENCE_MODEL] = RULE_LIST(RULE_COUNT),
};

bool waiver_covers_rule(const struct waiver *waiver, enum rule_number rule)
{
	for (uint32_t check = 0; check < CHECK_COUNT; check++)
		if (waiver->checks >> check & 1 && rule_is_listed(rules_of_check[check], rule))
			return true;
	return false;
}

/* ---- conditions ---- */

#define CONDITION(name) \
	static bool name(const struct judge *judge, __attribute__((unused)) const struct check_subject *subject)

static const struct ring_clock *clock_of(const struct judge *judge)
{
	return &real_checks(judge)->clock;
}

#define OF(check) (UINT64_C(1) << CHECK_##check)
/* At the end of a step: the checks of rings and quorum, and those that need all messages to have been delivered. */
#define OF_SETTLED (OF(SETTLED_RINGS) | OF(INVARIANTS) | OF(PENDING_CALLS) | OF(MONITOR_GROUP))
#define OF_DELIVERED                                                                                                \
	(OF(SPIN) | OF(SETTINGS) | OF(FIGURES) | OF(TRACKERS) | OF(KILL_REPLY) | OF(KILL_EXIT) | OF(WORKLOAD_END) | \
	 OF(IDLE_RINGS))
#define OF_TIMING (OF(RING_DEADLINE) | OF(RING_CAUSE))
#define OF_SETTINGS (OF(RING_ID_ORDER) | OF(RING_ID_REUSE) | OF(ADMIN_REPLY) | OF(EXACT_VOTES))

/* Without lost packets, the silence that ended a recorded step has shown the delivery well enough. */
CONDITION(lacks_packets)
{
	const struct real_checks *checks = real_checks(judge);
	uint64_t waived =
		OF_TIMING | OF(STORM) | (checks->has_settings ? 0 : OF_SETTINGS | OF(FIGURES) | OF(TRACKERS));

	if (had_fault_within(judge, ring_clock_limit_ns(judge)) || workload_has_backlog(judge))
		waived |= OF_SETTLED | OF_DELIVERED;
	for (uint32_t node = 0; node < judge->check->node_count && !checks->has_packets; node++)
		if (real_check_node(judge, node)->reach)
			return waived >> subject->check & 1;
	return false;
}

CONDITION(network_is_slow)
{
	return real_checks(judge)->has_settings && clock_of(judge)->network == NETWORK_SLOW;
}

CONDITION(paths_are_uneven)
{
	return real_checks(judge)->has_settings && clock_of(judge)->network == NETWORK_UNEVEN;
}

CONDITION(delivery_has_timed_out)
{
	return messages_are_held_up(judge);
}

CONDITION(rings_are_forming)
{
	return clock_of(judge)->ordered_ns == NEVER_NS;
}

CONDITION(has_cfg_clients)
{
	return judge->scenario->workload.is_on || any_instance_lives(judge);
}

CONDITION(may_have_missed_reload)
{
	const struct node_settings *settings = &real_check_node(judge, subject->node)->settings;

	return subject->check == CHECK_OPTION_FLAGS ? settings->was_in_doubt : !settings->file_is_known;
}

CONDITION(ping_timers_lag)
{
	const struct node_settings *settings = &real_check_node(judge, subject->node)->settings;

	return real_checks(judge)->version <= RELEASE_NUMBER(3, 1, 10) &&
	       (settings->was_in_doubt || ping_timers_follow_previous_token(settings));
}

CONDITION(votes_have_raced)
{
	return real_checks(judge)->votes_raced;
}

CONDITION(callbacks_are_ambiguous)
{
	return tracker_window(judge, subject->client)->is_incomplete;
}

CONDITION(workload_is_busy)
{
	return !workload_node_is_quiet(judge, subject->node);
}

CONDITION(process_met_sync)
{
	return process_past(judge, subject->nodeid, subject->pid, subject->group).misinformed &
	       node_bit(subject->node);
}

CONDITION(frames_were_discarded)
{
	return subject->discarded & nodeid_bit(judge, subject->nodeid);
}

/*
 * cpg compares a ring only with totem's previous one. If a sync is aborted, it can miss that a node was away:
 *
 *   1. Node 1 is paused, and node 2 forms ring B alone.
 *   2. Node 1 resumes. Both install ring C, but a new ring interrupts its sync.
 *   3. Both pass from C to D together, so node 1's clients never hear that node 2 was away.
 */
CONDITION(sync_was_aborted)
{
	return !ring_history_is_direct(judge, subject->node, subject->from, subject->to);
}

CONDITION(program_has_run)
{
	for (uint32_t node = 0; subject->check == CHECK_SYNC_DEADLINE && node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->reach &&
		    (judge_node(judge, node)->in_sync || real_check_node(judge, node)->logs_sync))
			return real_checks(judge)->ran_program;
	return subject->check != CHECK_SYNC_DEADLINE && real_checks(judge)->ran_program;
}

CONDITION(ring_is_outdated)
{
	return paths_are_uneven(judge, subject) &&
	       ring_members(judge, subject->node) & ring_members(judge, subject->other) &&
	       judge->seen->time_ns <= clock_of(judge)->change_ns + ring_clock_limit_ns(judge) &&
	       !has_lasting_one_way_path(judge);
}

/* ---- the table ---- */

const struct waiver check_waivers[] = {
	{"no-packets", WAIVER_SKIPS, OF_TIMING | OF(STORM) | OF_SETTINGS | OF_SETTLED | OF_DELIVERED, lacks_packets,
	 "A recording is older than 1.1, or the run has the warning undecoded-packets.", "a packet is decoded",
	 "The states of the rings are not known."},
	{"slow-network", WAIVER_SKIPS, OF_TIMING | OF_SETTLED | OF_DELIVERED, network_is_slow,
	 "The token cannot rotate eight times within its timeout.", "paths or timeouts change",
	 "A ring may break at any moment."},
	{"uneven-paths", WAIVER_SKIPS, OF_TIMING | OF(SETTLED_RINGS) | OF_DELIVERED, paths_are_uneven,
	 "Paths work in one direction only, or do not form separate partitions, or a program has taken an address "
	 "of corosync down.",
	 "they are healed", "Totem promises no stable ring on them."},
	{"undelivered", WAIVER_SKIPS, OF_SETTLED | OF_DELIVERED, delivery_has_timed_out,
	 "A step has timed out before all messages were delivered, amid lost packets or a backlog.",
	 "they are delivered", "Each loss can cost a timeout."},
	{"rings-forming", WAIVER_SKIPS, OF_DELIVERED, rings_are_forming, "A ring or its sync is incomplete.",
	 "all syncs have ended", "Messages wait for the sync."},
	{"shutdown-veto", WAIVER_SKIPS, OF(SHUTDOWN_REPLY), has_cfg_clients,
	 "A shutdown is refused while the workload or a program runs.", "they have ended",
	 "They may veto it, or have one pending."},
	{"missed-reload", WAIVER_SKIPS, OF(NODE_SETTINGS) | OF(OPTION_FLAGS), may_have_missed_reload,
	 "A ring or a step began before all nodes had logged a reload, or a program has reloaded.",
	 "a reload on a stable ring; for option flags, a restart", "The node's file is not known."},
	{"old-ping-timers", WAIVER_SKIPS, OF(PING_TIMERS), ping_timers_lag,
	 "Up to 3.1.10, knet's ping timers follow the token from before a reload.", "the next reload or restart",
	 "These versions derive them too early."},
	{"raced-votes", WAIVER_SKIPS, OF(EXACT_VOTES), votes_have_raced,
	 "A change of votes overlapped with another step or a new ring.",
	 "all nodes are down, or together with the figures of their files",
	 "The figures depend on the order of messages."},
	{"ambiguous-callbacks", WAIVER_SKIPS, OF(CALLBACK_COUNTS), callbacks_are_ambiguous,
	 "A client reconnected after a blocking dispatch, used over 8 contexts, or stopped tracking during a change.",
	 "its queue is empty", "Its callbacks cannot be attributed."},
	{"busy-workload", WAIVER_SKIPS, OF(WORKLOAD_END), workload_is_busy,
	 "At the end a ring is new, a path has an MTU or loses over 2 %, or a long message is under way.",
	 "the ring is quiet", "There is no final state."},
	{"process-in-sync", WAIVER_SKIPS, OF(PROCESS_EVENTS), process_met_sync,
	 "A process ended during a sync, or its join or leave was in a frame that a new member discarded.",
	 "it joins again; a dead process, the next sync", "corosync reorders or loses its events (defects.md)."},
	{"discarded-frames", WAIVER_SKIPS, OF(FIRST_MESSAGES), frames_were_discarded,
	 "A node joined while a sender had a backlog.", "it gets a message of that sender",
	 "corosync discards the first frames (defects.md)."},
	{"aborted-sync", WAIVER_SKIPS, OF(NODE_WAS_AWAY), sync_was_aborted,
	 "A node was away, and the sync of its return was aborted.", "the next ring",
	 "cpg compares only with totem's previous ring."},
	{"program-ran", WAIVER_WARNS,
	 OF(SYNC_DEADLINE) | OF(RING_CAUSE) | OF(RING_ID_ORDER) | OF(NODE_SETTINGS) | OF(CIPHER) | OF(FIXED_KEYS) |
		 OF(ADMIN_REPLY) | OF(FIGURES),
	 program_has_run, "One of the scenario's programs has started.",
	 "all daemons have restarted after its end, without a violation", "It may have reconfigured corosync."},
	{"outdated-ring", WAIVER_WARNS, OF(TWO_QUORATE), ring_is_outdated,
	 "On uneven paths, two quorate rings have a common member.", "the limit for overlapping changes",
	 "One of them may still be forming its next ring."},
};

const uint32_t check_waiver_count = countof(check_waivers);

_Static_assert(countof(check_waivers) <= WAIVERS_MAX, "results count each waiver");
_Static_assert(CHECK_COUNT <= 64, "a waiver has a bit for each check");
