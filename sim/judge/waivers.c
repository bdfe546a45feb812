#include "sim/judge/waivers.h"

#include "sim/judge/twin_comparison.h"
#include "sim/judge/workload/workload_checks.h"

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
				    RULE_EXPECTED_VOTES, RULE_DOWNSCALE, RULE_SETEXPECTED),
	[CHECK_OPTION_FLAGS] = RULE_LIST(RULE_GETINFO),
	[CHECK_EXACT_VOTES] = RULE_LIST(RULE_I2, RULE_I4, RULE_VOTES, RULE_EXPECTED_VOTES, RULE_SETEXPECTED),
	[CHECK_QUORATE] = RULE_LIST(RULE_MAJORITY, RULE_WAIT_FOR_ALL, RULE_TIE_BREAKER),
	[CHECK_TRACKERS] = RULE_LIST(RULE_SNAPSHOT, RULE_EVERY_TRACKER),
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

CONDITION(lacks_settings)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->reach)
			return !real_checks(judge)->has_settings;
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

CONDITION(votes_are_queued)
{
	return real_checks(judge)->has_settings && votes_may_be_queued(judge);
}

CONDITION(loses_packets_while_forming)
{
	return rings_form_amid_faults(judge);
}

CONDITION(rings_are_forming)
{
	return clock_of(judge)->ordered_ns == NEVER_NS;
}

CONDITION(has_just_lost_packets)
{
	return had_recent_fault(judge);
}

CONDITION(messages_are_late)
{
	return messages_may_be_late(judge) && (subject->check != CHECK_MONITOR_GROUP ||
					       had_fault_within(judge, clock_of(judge)->longest.retransmit_ns));
}

CONDITION(may_have_lost_token)
{
	return faults_explain_token_loss(judge);
}

static bool is_in_sync(const struct judge *judge, uint32_t node)
{
	return real_check_node(judge, node)->reach &&
	       (judge_node(judge, node)->in_sync || real_check_node(judge, node)->logs_sync);
}

/* A monitor that has just started reports nothing until a held sync has ended, so the log counts too. */
CONDITION(device_holds_sync)
{
	uint64_t timeout_ns = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (twins_look(judge, node)->device_sync_timeout_ms * SCENARIO_MS > timeout_ns)
			timeout_ns = twins_look(judge, node)->device_sync_timeout_ms * SCENARIO_MS;
	for (uint32_t node = 0; node < judge->check->node_count && cluster_has_device(judge); node++)
		if (is_in_sync(judge, node) && judge->seen->time_ns <= real_check_node(judge, node)->sync_began_ns +
									       timeout_ns +
									       ring_clock_limit_ns(judge))
			return true;
	return false;
}

CONDITION(shutdown_is_queued)
{
	for (uint32_t node = 0; judge->check->workload_at && node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->has_granted_shutdown &&
		    workload_node(judge, node)->stop_met_backlog)
			return true;
	return false;
}

CONDITION(kill_is_queued)
{
	return workload_has_backlog(judge);
}

CONDITION(frames_are_blocked)
{
	return judge->check->workload_at && workload_checks(judge)->drops_by_size && workload_has_backlog(judge);
}

CONDITION(has_cfg_clients)
{
	return judge->scenario->workload.is_on || real_checks(judge)->ran_program;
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

CONDITION(device_may_win)
{
	for (uint32_t i = 0; i < judge->scenario->step_count; i++)
		if (judge->scenario->steps[i].verb == VERB_QDEVICE_MASTER_WINS)
			return true;
	return scenario_is_served(judge->scenario) ||
	       (real_checks(judge)->saw_device && real_checks(judge)->ran_program);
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
		if (is_in_sync(judge, node))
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

CONDITION(frames_are_retransmitted)
{
	return !daemon_drops_joins(judge) &&
	       (judge->seen->time_ns < real_checks(judge)->retransmits_until_ns || workload_loses_frames(judge));
}

/* ---- the table ---- */

#define OF(check) (UINT64_C(1) << CHECK_##check)
/* At the end of a step: the checks of rings and quorum, and those that need all messages to have been delivered. */
#define OF_SETTLED (OF(SETTLED_RINGS) | OF(INVARIANTS) | OF(PENDING_CALLS) | OF(MONITOR_GROUP))
#define OF_DELIVERED \
	(OF(SPIN) | OF(SETTINGS) | OF(FIGURES) | OF(TRACKERS) | OF(KILL_REPLY) | OF(KILL_EXIT) | OF(WORKLOAD_END))
#define OF_TIMING (OF(RING_DEADLINE) | OF(RING_CAUSE))

const struct waiver check_waivers[] = {
	{"no-settings", WAIVER_SKIPS,
	 OF_TIMING | OF(RING_ID_ORDER) | OF(RING_ID_REUSE) | OF(ADMIN_REPLY) | OF(FIGURES) | OF(EXACT_VOTES) |
		 OF(TRACKERS),
	 lacks_settings, "No daemon has reported its settings, as in recordings of early releases.",
	 "a daemon reports them", "The limits follow from the settings."},
	{"slow-network", WAIVER_SKIPS, OF_TIMING | OF_SETTLED | OF_DELIVERED, network_is_slow,
	 "The token cannot rotate eight times within its timeout.", "paths or timeouts change",
	 "A ring may break at any moment."},
	{"uneven-paths", WAIVER_SKIPS, OF_TIMING | OF(SETTLED_RINGS) | OF_DELIVERED, paths_are_uneven,
	 "Paths work in one direction only, or do not form separate partitions.", "they are healed",
	 "Totem promises no stable ring on them."},
	{"queued-votes", WAIVER_SKIPS, OF_SETTLED | OF(FIGURES), votes_are_queued,
	 "After a change of votes, the workload has a backlog or a healed link may still be down.",
	 "the next fault or call", "The change may not have been delivered."},
	{"loss-while-forming", WAIVER_SKIPS, OF_SETTLED, loses_packets_while_forming,
	 "A packet was lost, delayed or duplicated while a ring forms.", "the limit for overlapping changes",
	 "Each loss can cost a timeout."},
	{"rings-forming", WAIVER_SKIPS, OF_DELIVERED, rings_are_forming, "A ring or its sync is incomplete.",
	 "all syncs have ended", "Messages wait for the sync."},
	{"recent-loss", WAIVER_SKIPS, OF_DELIVERED, has_just_lost_packets,
	 "A packet was lost, delayed or duplicated.", "a token timeout, at least 1 s",
	 "A retransmission may be outstanding."},
	{"late-messages", WAIVER_SKIPS, OF_DELIVERED | OF(PENDING_CALLS) | OF(MONITOR_GROUP), messages_are_late,
	 "A packet was lost soon after a membership change.", "a round", "The ring may be breaking without a sign."},
	{"lost-token", WAIVER_SKIPS, OF(RING_CAUSE), may_have_lost_token,
	 "About as many packets were lost as the token has retransmissions.", "a token timeout and a round",
	 "A lost token causes a ring."},
	{"held-sync", WAIVER_SKIPS, OF(SYNC_DEADLINE), device_holds_sync, "A quorum device may be holding a sync.",
	 "sync_timeout and the limit, from the start of the sync", "votequorum waits for its poll."},
	{"queued-shutdown", WAIVER_SKIPS, OF(SYNC_DEADLINE), shutdown_is_queued,
	 "A shutdown was granted while the workload had a backlog.", "the daemon exits",
	 "It waits behind those messages."},
	{"queued-kill", WAIVER_SKIPS, OF(KILL_EXIT), kill_is_queued,
	 "A kill was accepted, and the workload has a backlog.", "the backlog is delivered",
	 "It waits behind those messages."},
	{"queued-join", WAIVER_SKIPS, OF(MONITOR_GROUP), frames_are_blocked,
	 "A path drops large packets, and the workload has a backlog.", "the path is healed",
	 "A join may wait behind those messages."},
	{"shutdown-veto", WAIVER_SKIPS, OF(SHUTDOWN_REPLY), has_cfg_clients,
	 "A shutdown is refused while the workload or a program runs.", "the end of the run",
	 "They may veto it, or have one pending."},
	{"missed-reload", WAIVER_SKIPS, OF(NODE_SETTINGS) | OF(OPTION_FLAGS), may_have_missed_reload,
	 "A reload overlapped with a membership change.", "a reload on a stable ring; for option flags, a restart",
	 "The node may have missed it."},
	{"old-ping-timers", WAIVER_SKIPS, OF(PING_TIMERS), ping_timers_lag,
	 "Up to 3.1.10, knet's ping timers follow the token from before a reload.", "the next reload or restart",
	 "These versions derive them too early."},
	{"raced-votes", WAIVER_SKIPS, OF(EXACT_VOTES), votes_have_raced,
	 "A change of votes overlapped with another step, or a quorum device takes part.", "the end of the run",
	 "The figures depend on the order of messages."},
	{"device-may-win", WAIVER_SKIPS, OF(QUORATE), device_may_win,
	 "A step sets master_wins, or a real device may.", "the end of the run",
	 "A device may grant quorum without a majority."},
	{"ambiguous-callbacks", WAIVER_SKIPS, OF(CALLBACK_COUNTS), callbacks_are_ambiguous,
	 "A client reconnected, used over 8 contexts, or stopped tracking during a change.", "its queue is empty",
	 "Its callbacks cannot be attributed."},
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
	 program_has_run, "One of the scenario's programs has started.", "the end of the run",
	 "It may have reconfigured corosync."},
	{"outdated-ring", WAIVER_WARNS, OF(TWO_QUORATE), ring_is_outdated,
	 "On uneven paths, two quorate rings have a common member.", "the limit for overlapping changes",
	 "One of them may still be forming its next ring."},
	{"retransmissions", WAIVER_WARNS, OF(STORM), frames_are_retransmitted,
	 "A path is cut, one of its links has just failed, or it drops large packets, or loses over 2 % during a "
	 "backlog.",
	 "the retransmissions have ended", "Missing frames are resent with every token."},
};

const uint32_t check_waiver_count = sizeof check_waivers / sizeof *check_waivers;

_Static_assert(sizeof check_waivers / sizeof *check_waivers <= WAIVERS_MAX, "results count each waiver");
_Static_assert(CHECK_COUNT <= 64, "a waiver has a bit for each check");
