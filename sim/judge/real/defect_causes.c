/*
 * The known defects of corosync (reports/manual/defects.md), and how each is recognized. A function returns whether
 * its defect explains the violation, and then writes one sentence to the verdict's `why`.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"

#define KNOWN "a known defect of corosync (defects.md)"

static bool blame(struct verdict *verdict, const char *cause)
{
	(void)snprintf(verdict->why, sizeof verdict->why, "%s: " KNOWN, cause);
	return true;
}

typedef bool pair_test(const struct judge *judge, uint32_t one, uint32_t other, struct verdict *verdict);

static bool holds_for_pair(const struct judge *judge, pair_test *test, struct verdict *verdict)
{
	const uint32_t *pair = verdict->pair;

	return pair[0] != NOBODY &&
	       (test(judge, pair[0], pair[1], verdict) || test(judge, pair[1], pair[0], verdict));
}

/* ---- link failures between some nodes ---- */

/* Is the link down from `from` to `to`, but up in the other direction? */
static bool is_cut_one_way(const struct judge *judge, uint32_t from, uint32_t to)
{
	const struct world_view *view = judge->view;

	return judge_node(judge, to)->up && !view->way(view->world, from, to).is_open &&
	       view->way(view->world, to, from).is_open;
}

/* `left` still believes that it shares a ring with `other`, which has formed a ring without it. */
static bool was_dropped_unaware(const struct judge *judge, uint32_t left, uint32_t other)
{
	return set_has(judge_ring(judge, left), other) && !set_has(judge_ring(judge, other), left);
}

static bool is_left_behind(const struct judge *judge, uint32_t left, uint32_t other, struct verdict *verdict)
{
	const uint64_t *ring = judge_ring(judge, left);

	if (!was_dropped_unaware(judge, left, other) ||
	    (judge->check->real_at && real_check_node(judge, left)->settings.uses_knet))
		return false;
	for (uint32_t from = 0; from < judge->check->node_count; from++)
		for (uint32_t to = 0; to < judge->check->node_count; to++) {
			if (!set_has(ring, from) || !(set_has(ring, to) || set_has(judge_ring(judge, other), to)) ||
			    !is_cut_one_way(judge, from, to))
				continue;
			(void)snprintf(verdict->why, sizeof verdict->why,
				       "node " NODE_ID " does not hear node " NODE_ID
				       ", which hears it. Node " NODE_ID
				       " never learns of the ring that forms without it, and stays quorate: " KNOWN
				       " with transport udpu, not with knet",
				       judge_id(judge, to), judge_id(judge, from), judge_id(judge, left));
			return true;
		}
	return false;
}

static bool one_way_cut(const struct judge *judge, struct verdict *verdict)
{
	return holds_for_pair(judge, is_left_behind, verdict);
}

static bool misses_split(const struct judge *judge, uint32_t stale, uint32_t other, struct verdict *verdict)
{
	return rings_keep_forming(judge, stale) && was_dropped_unaware(judge, stale, other) &&
	       blame(verdict, "a new ring interrupts each sync, so votequorum never learns of the split");
}

static bool syncs_never_end(const struct judge *judge, struct verdict *verdict)
{
	return holds_for_pair(judge, misses_split, verdict);
}

/* ---- votequorum ---- */

static bool is_quorate_by_tie_breaker(const struct judge *judge, uint32_t node)
{
	const struct twin *model = twins_look(judge, node);

	return model->quorate && model->tie != TWIN_TIE_NONE && twin_total_votes(model) < model->quorum;
}

static bool has_lowered_votes(const struct judge *judge, uint32_t node)
{
	const struct twin *model = twins_look(judge, node);

	return model->last_man && twin_own(model)->expected_votes < judge_node(judge, node)->file.expected_votes;
}

static bool waits_alone(const struct judge *judge, uint32_t waits, uint32_t other, struct verdict *verdict)
{
	const struct twin *model = twins_look(judge, other);

	if (!twins_look(judge, waits)->waits_for_all || (model->waits_for_all && !model->quorate))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "wait_for_all: node " NODE_ID " waits until it sees all nodes, node " NODE_ID
		       " does not: " KNOWN,
		       judge_id(judge, waits), judge_id(judge, other));
	return true;
}

static bool wait_for_all_differs(const struct judge *judge, struct verdict *verdict)
{
	return holds_for_pair(judge, waits_alone, verdict);
}

static bool quorums_differ(const struct judge *judge, const struct verdict *verdict)
{
	const struct twin *one = twins_look(judge, verdict->pair[0]), *other = twins_look(judge, verdict->pair[1]);

	return one->quorum != other->quorum && twin_total_votes(one) == twin_total_votes(other);
}

/* In a reload each node applies its own new votes first, so some count a total that neither file has, and keep it. */
static bool votes_were_changed(const struct judge *judge, struct verdict *verdict)
{
	const struct vote_history *history = &judge->check->vote_history;
	const bool has_moved_votes = history->reload_gave_votes && history->reload_took_votes;
	const struct twin *one, *other;

	if (verdict->rule == RULE_I7)
		return has_moved_votes &&
		       blame(verdict, "a reload has moved votes between nodes, and left expected votes too high");
	if (verdict->pair[0] == NOBODY)
		return false;
	one = twins_look(judge, verdict->pair[0]);
	other = twins_look(judge, verdict->pair[1]);
	if (has_moved_votes && twin_total_votes(one) == twin_total_votes(other) &&
	    (one->quorum != other->quorum || twin_own(one)->expected_votes != twin_own(other)->expected_votes))
		return blame(
			verdict,
			"a reload has moved votes between nodes, and the two have kept different expected votes");
	return history->has_ring_since_change && quorums_differ(judge, verdict) &&
	       !is_quorate_by_tie_breaker(judge, verdict->pair[0]) &&
	       !is_quorate_by_tie_breaker(judge, verdict->pair[1]) &&
	       blame(verdict, "an administrator has changed votes, and the two have kept different expected votes");
}

static bool sees_other_tie_breaker(const struct judge *judge, uint32_t quorate, uint32_t other,
				   struct verdict *verdict)
{
	if (!is_quorate_by_tie_breaker(judge, quorate))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "auto_tie_breaker: node " NODE_ID " sees its tie-breaker node, but node " NODE_ID
		       " uses a different one: " KNOWN,
		       judge_id(judge, quorate), judge_id(judge, other));
	return true;
}

/* Among an odd number of nodes, a minority takes itself for a half if a node was missing from its previous ring. */
static bool minority_breaks_tie(const struct judge *judge, uint32_t node, struct verdict *verdict)
{
	const uint32_t expected = twin_own(twins_look(judge, node))->expected_votes;
	const uint32_t previous_size =
		judge->check->real_at ? (uint32_t)__builtin_popcountll(real_check_node(judge, node)->previous_members)
				      : twins_look(judge, node)->ring_size_before;

	return is_quorate_by_tie_breaker(judge, node) && expected % 2 && previous_size < expected &&
	       blame(verdict,
		     "auto_tie_breaker: a minority has broken a tie, because its previous ring lacked a node");
}

static bool tie_breakers_differ(const struct judge *judge, struct verdict *verdict)
{
	const uint32_t a = verdict->pair[0], b = verdict->pair[1];

	if (verdict->rule == RULE_I3)
		return minority_breaks_tie(judge, verdict->node, verdict);
	if (a == NOBODY)
		return false;
	if (verdict->rule == RULE_I2)
		return holds_for_pair(judge, sees_other_tie_breaker, verdict);
	if (is_quorate_by_tie_breaker(judge, a) && is_quorate_by_tie_breaker(judge, b))
		return blame(verdict, "auto_tie_breaker: each partition uses a different tie-breaker node");
	return !has_lowered_votes(judge, a) && !has_lowered_votes(judge, b) &&
	       (minority_breaks_tie(judge, a, verdict) || minority_breaks_tie(judge, b, verdict));
}

static bool last_man_changes_sides(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t i = 0; i < 2 && verdict->pair[0] != NOBODY; i++) {
		const struct twin *model = twins_look(judge, verdict->pair[i]);

		if (!has_lowered_votes(judge, verdict->pair[i]))
			continue;
		(void)snprintf(verdict->why, sizeof verdict->why,
			       "last_man_standing has lowered expected votes to %u at node " NODE_ID
			       ", where %u are enough now: " KNOWN,
			       twin_own(model)->expected_votes, judge_id(judge, verdict->pair[i]), model->quorum);
		return true;
	}
	return false;
}

static bool last_man_lowers_alone(const struct judge *judge, struct verdict *verdict)
{
	const uint32_t *pair = verdict->pair;

	return pair[0] != NOBODY && quorums_differ(judge, verdict) && !judge->check->vote_history.has_changed &&
	       has_lowered_votes(judge, twins_look(judge, pair[0])->quorate ? pair[0] : pair[1]) &&
	       blame(verdict, "last_man_standing has lowered expected votes on only one of them");
}

static bool stop_overtakes_message(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t node = 0; judge->check->workload_at && node < judge->check->node_count; node++)
		if (!judge_node(judge, node)->up && workload_node(judge, node)->stopped_with_backlog)
			return blame(verdict, "the daemon has exited while messages were under way");
	return false;
}

/* allow_downscale turns tracking on too. Such a daemon sends no leave message, so the others wait for the token. */
static bool exit_hangs(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const uint64_t spin_ns = real_check_node(judge, node)->exit_spin_ns;
		const bool is_cause = verdict->rule == RULE_NO_SPIN
					      ? verdict->variant == SPIN_HANGS_EXIT && verdict->node == node
					      : spin_ns && spin_ns >= real_checks(judge)->clock.change_ns;

		if (is_cause && twins_look(judge, node)->tracking)
			return blame(verdict,
				     "a daemon that tracks expected votes has closed a descriptor twice, and "
				     "hangs at its exit");
	}
	return false;
}

/* The observation has a real daemon's last output. */
static bool has_failed_assertion(const struct judge *judge, const char *assertion, bool is_while_quorate)
{
	if (judge->check->sees_messages && !judge->check->has_real_core)
		return judge->check->aborted_while_quorate == is_while_quorate;
	return judge->seen->text && strstr(judge->seen->text, assertion);
}

static bool sender_is_unknown(const struct judge *judge, struct verdict *verdict)
{
	return has_failed_assertion(judge, "sender_node != NULL", false) &&
	       blame(verdict, "it received a quorum device message from a node that it did not know yet");
}

static bool waits_while_quorate(const struct judge *judge, struct verdict *verdict)
{
	return has_failed_assertion(judge, "!cluster_is_quorate", true) &&
	       blame(verdict, "wait_for_all was activated while it was quorate");
}

static bool info_is_overwritten(const struct judge *, struct verdict *verdict)
{
	return verdict->check != CHECK_REFERENCE_MODEL && verdict->variant == INFO_SET_AMID_MESSAGES &&
	       blame(verdict, "it was set during a sync or another change, and an older message has overwritten it");
}

/* ---- membership ---- */

/* A daemon sleeps before each answer then, so the storm is too slow to be reported, and its backlog keeps it going. */
static bool joins_pile_up(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t node = 0; real_checks(judge)->clock.change == CHANGE_MIXED && node < judge->check->node_count;
	     node++) {
		const struct real_check_node *state = real_check_node(judge, node);

		if (state->settings.in_force[SETTING_SEND_JOIN] && state->has_new_ring &&
		    state->reach & ~ring_members(judge, node))
			return blame(verdict, "send_join delays each join message, and nodes have given up on others "
					      "that they reach");
	}
	return false;
}

/* It takes old join messages, which a node reads after a pause, or which the network has delayed; or lost ones. */
static bool joins_storm(const struct judge *judge, struct verdict *verdict)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;
	uint64_t old_packets_ns = clock->late_ns;

	if (verdict->rule != RULE_NO_STORM)
		return joins_pile_up(judge, verdict);
	if (verdict->check != CHECK_STORM)
		return false;
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->resumed_ns > old_packets_ns)
			old_packets_ns = real_check_node(judge, node)->resumed_ns;
	if (old_packets_ns && clock->change == CHANGE_MIXED &&
	    judge->seen->time_ns <= old_packets_ns + ring_clock_limit_ns(judge))
		return blame(verdict, "a node has received old join messages while a ring was forming");
	return !daemon_drops_joins(judge) && clock->ordered_ns == NEVER_NS &&
	       had_fault_within(judge, ring_clock_limit_ns(judge)) &&
	       blame(verdict, "join messages were lost while a ring was forming");
}

static bool pause_is_false(const struct judge *judge, struct verdict *verdict)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;

	return (verdict->rule == RULE_NO_STORM
			? daemon_drops_joins(judge)
			: clock->false_pause_ns && clock->false_pause_ns >= clock->change_ns) &&
	       blame(verdict,
		     "a daemon that was not paused has logged 'Process pause detected', and dropped join messages");
}

static bool restart_is_unheard(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->unaware_peers & real_check_node(judge, node)->reach)
			return blame(verdict, "a daemon has restarted before knet took its links down");
	return false;
}

/* reload_ns: when a reload changed a ping timer; 0: none has. */
static bool reload_has_cut_links(const struct judge *judge, uint64_t reload_ns)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;
	const struct ring_timeouts *timeouts = &clock->longest;

	return reload_ns && clock->reload_cut_ns >= reload_ns &&
	       judge->seen->time_ns <= reload_ns + timeouts->link_up_ns + timeouts->token_ns + timeouts->consensus_ns;
}

static bool pings_were_slowed(const struct judge *judge, struct verdict *verdict)
{
	return reload_has_cut_links(judge, real_checks(judge)->pings_slowed_ns) &&
	       blame(verdict, "a reload has slowed knet's pings, and taken its links down");
}

static bool ping_timeout_was_cut(const struct judge *judge, struct verdict *verdict)
{
	return reload_has_cut_links(judge, real_checks(judge)->ping_timeout_cut_ns) &&
	       blame(verdict, "a reload has shortened knet's ping timeout, and taken its links down");
}

static bool cipher_changes_early(const struct judge *judge, struct verdict *verdict)
{
	return verdict->check == CHECK_CIPHER && real_checks(judge)->reload_met_faults &&
	       blame(verdict,
		     "a fault, jitter or a backlog has delayed the reload at one node, and the others did not wait");
}

/* ---- messages and process groups ---- */

/* The next sync applies the process lists that an interrupted one has left, also of a node that is gone or has restarted. */
static bool has_ghost(const struct judge *judge, const struct verdict *verdict, enum ghost_cause cause)
{
	const uint64_t nodes = verdict->variant == GROUP_HAS_STALE_PROCESS      ? ring_members(judge, verdict->node)
			       : verdict->variant == GROUP_HAS_RETURNED_PROCESS ? node_bit(verdict->node)
										: 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (nodes & node_bit(node) && real_check_node(judge, node)->ghost_causes & cause)
			return true;
	return false;
}

static bool sync_leaves_ghost(const struct judge *judge, struct verdict *verdict)
{
	return has_ghost(judge, verdict, GHOST_OF_SYNC) &&
	       blame(verdict, verdict->variant == GROUP_HAS_STALE_PROCESS
				      ? "a new ring has interrupted the sync with a node that was lost"
				      : "a new ring has interrupted the sync with a node that has restarted");
}

static bool old_list_leaves_ghost(const struct judge *judge, struct verdict *verdict)
{
	return has_ghost(judge, verdict, GHOST_OF_OLD_LIST) &&
	       blame(verdict, "two syncs in a row were interrupted, and a process list of the first may have been "
			      "delivered in the second");
}

static bool message_is_freed_early(const struct judge *, struct verdict *verdict)
{
	return verdict->variant == MISSED_WHILE_CUT_OFF &&
	       blame(verdict, "a retransmitted token has freed the message while one member was cut off, and its "
			      "sender has left");
}

/* The frames of any service may be missing: those of a process group, or those that end the next sync. */
static bool may_follow_lost_frames(const struct judge *judge, uint32_t rule)
{
	return rule == RULE_CPG_FIFO || rule == RULE_CPG_DELIVERY || rule == RULE_CPG_VIRTUAL_SYNCHRONY ||
	       some_sync_has_not_ended(judge);
}

static bool sync_was_split(const struct judge *judge, struct verdict *verdict)
{
	return real_checks(judge)->has_split_sync && may_follow_lost_frames(judge, verdict->rule) &&
	       blame(verdict, "a ring has broken when only some of its members had ended their sync");
}

static bool recovery_was_short(const struct judge *judge, struct verdict *verdict)
{
	return real_checks(judge)->has_short_recovery && may_follow_lost_frames(judge, verdict->rule) &&
	       blame(verdict, "a recovery has followed an interrupted one, and has not waited for lost packets");
}

/* ---- the table ---- */

#define LATE_RING RULE_RING_IN_TIME, RULE_LEAVE_AT_ONCE, RULE_ONE_RING
#define LOST_FRAMES                                                                                             \
	RULE_CPG_FIFO, RULE_CPG_DELIVERY, RULE_CPG_VIRTUAL_SYNCHRONY, LATE_RING, RULE_SYNC_ENDS, RULE_ANSWERED, \
		RULE_CALL_COMPLETES, RULE_PROCESS_GROUP

/* The first that explains a violation is named. */
const struct corosync_defect corosync_defects[] = {
	{.id = ""},
	{"udpu-one-way", "With udpu, a node stays quorate after a one-way link failure.", RULE_LIST(RULE_I1),
	 one_way_cut, .condition = "A ring has a one-way path, and a member has formed another ring.",
	 .is_simulated = true},
	{"wfa-disagreement", "With wait_for_all, only some members of a ring wait.", RULE_LIST(RULE_I2),
	 wait_for_all_differs, .condition = "Only one of the two nodes waits for all.", .is_simulated = true},
	{"votes-disagreement",
	 "After an administrator has changed votes, members of a new ring expect different votes.",
	 RULE_LIST(RULE_I2, RULE_I7), votes_were_changed,
	 .condition = "Votes were changed before this ring, or moved by a reload.",
	 "all nodes are together, with the figures of their files", .is_simulated = true},
	{"atb-two-tie-breakers", "With auto_tie_breaker, nodes use different tie breakers.",
	 RULE_LIST(RULE_I1, RULE_I2, RULE_I3), tie_breakers_differ,
	 .condition = "A node is quorate by its tie breaker alone.", .is_simulated = true},
	{"lms-lowered-votes", "With last_man_standing, a node takes lowered expected votes to another partition.",
	 RULE_LIST(RULE_I1), last_man_changes_sides, .condition = "One side expects fewer votes than its file.",
	 .is_simulated = true},
	{"lms-disagreement", "With last_man_standing, only some members of a ring lower their expected votes.",
	 RULE_LIST(RULE_I2), last_man_lowers_alone, .condition = "The quorate member has lowered its quorum.",
	 .is_simulated = true},
	{"downscale-missed", "allow_downscale misses the stop of a daemon while messages are under way.",
	 RULE_LIST(RULE_DOWNSCALE), stop_overtakes_message, .condition = "The daemon stopped during a backlog.",
	 "it starts again"},
	{"qdevice-unknown-sender", "A daemon aborts on a quorum device message from a node that it does not know.",
	 RULE_LIST(RULE_NO_ABORT), sender_is_unknown, .condition = "The assertion 'sender_node != NULL' fails.",
	 .is_simulated = true},
	{"wfa-abort", "A quorate daemon aborts when wait_for_all is activated.", RULE_LIST(RULE_NO_ABORT),
	 waits_while_quorate, .condition = "The assertion '!cluster_is_quorate' fails.", .is_simulated = true},
	{"join-storm", "Nodes answer each other's join messages without a pause.",
	 RULE_LIST(RULE_NO_STORM, LATE_RING), joins_storm,
	 .condition = "Join messages were old or lost while a ring formed. For a late ring: send_join is set, and a "
		      "new ring omits reachable nodes.",
	 "the limit for overlapping changes; for a late ring, the next change"},
	{"false-pause", "A daemon that was not paused detects a pause, and drops join messages.",
	 RULE_LIST(LATE_RING, RULE_NO_STORM), pause_is_false, .condition = "It logs 'Process pause detected'.",
	 "the next change; for a storm, 2 s"},
	{"knet-quick-restart", "With knet, a daemon that restarts just after it has joined is not heard.",
	 RULE_LIST(LATE_RING, RULE_RING_HAS_CAUSE), restart_is_unheard,
	 .condition = "A peer has not taken its links down since it exited.",
	 "they go down; if it had lived for two ping intervals, their first common ring"},
	{"knet-slower-pings", "A reload that slows knet's pings takes working links down.",
	 RULE_LIST(LATE_RING, RULE_RING_HAS_CAUSE), pings_were_slowed,
	 .condition = "A link went down just after the ping interval rose.", "the links are up, and a round"},
	{"knet-shorter-timeout", "A reload that shortens knet's ping timeout takes working links down.",
	 RULE_LIST(LATE_RING, RULE_RING_HAS_CAUSE), ping_timeout_was_cut,
	 .condition = "A link went down just after the ping timeout fell.", "the links are up, and a round"},
	{"cipher-reload", "A reload switches to a new cipher before all nodes have got it.", RULE_LIST(RULE_SETTINGS),
	 cipher_changes_early,
	 .condition = "A node cannot decrypt after a reload that met a fault, jitter or a backlog.",
	 "the next reload"},
	{"cpg-ghost", "A process stays in its group if its node is lost during a sync.",
	 RULE_LIST(RULE_PROCESS_GROUP), sync_leaves_ghost, .condition = "A new ring interrupted a sync.",
	 "all nodes have formed a ring without an interruption", RELEASE_NUMBER(3, 1, 10)},
	{"cpg-old-list", "A process stays in its group if its node is lost after two interrupted syncs.",
	 RULE_LIST(RULE_PROCESS_GROUP), old_list_leaves_ghost,
	 .condition = "A new ring interrupted a sync to which a peer had come from an interrupted one.",
	 "all nodes have formed a ring without an interruption"},
	{"early-release", "A retransmitted token makes a node free messages that another member still lacks.",
	 RULE_LIST(RULE_CPG_VIRTUAL_SYNCHRONY), message_is_freed_early,
	 .condition = "The receiver was cut off, and the sender resent the token and left."},
	{"split-sync", "Messages are lost, and a sync hangs, after only some members have ended the previous one.",
	 RULE_LIST(LOST_FRAMES), sync_was_split,
	 .condition = "Two nodes left a ring together whose sync only one had ended.",
	 "a ring follows complete syncs, without a backlog"},
	{"short-recovery", "After an interrupted recovery, the next one ends although messages are missing.",
	 RULE_LIST(LOST_FRAMES), recovery_was_short,
	 .condition = "A recovery was interrupted, and packets are being lost.",
	 "a ring follows complete syncs, without a backlog"},
	{"stale-quorum", "After a link failure between two nodes, a minority stays quorate.", RULE_LIST(RULE_I1),
	 syncs_never_end,
	 .condition = "On uneven paths, one node's syncs are interrupted, and the other has left it.",
	 "one of its syncs ends"},
	{"tracking-exit-hang",
	 "With expected_votes_tracking or allow_downscale, a daemon can spin instead of exiting.",
	 RULE_LIST(RULE_NO_SPIN, LATE_RING), exit_hangs,
	 .condition = "A daemon that tracks expected votes spins after it has unloaded votequorum.",
	 "the next change"},
	{"extra-info-lost", "In 3.2.0, extra information that is set during a sync can be lost.",
	 RULE_LIST(RULE_EXTRA_INFO), info_is_overwritten,
	 .condition = "The call overlapped with a sync or another step.", "it is set again", .is_simulated = true},
};

const uint32_t corosync_defect_count = countof(corosync_defects);

uint32_t corosync_defect_find(const char *id)
{
	uint32_t defect = corosync_defect_count - 1;

	while (defect && strcmp(corosync_defects[defect].id, id) != 0)
		defect--;
	return defect;
}
