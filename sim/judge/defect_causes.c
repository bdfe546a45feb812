#include "sim/judge/defect_causes.h"

#include <stdio.h>
#include <string.h>

#include "sim/judge/real_checks.h"
#include "sim/judge/twin_comparison.h"
#include "sim/judge/workload/workload_checks.h"

#define KNOWN "a known defect of corosync (defects.md)"

enum defect_number {
	DEFECT_ONE_WAY = 1,
	DEFECT_TIE_BREAKERS,
	DEFECT_LAST_MAN,
	DEFECT_WAIT_FOR_ALL,
	DEFECT_UNKNOWN_SENDER,
	DEFECT_WAITS_WHILE_QUORATE,
	DEFECT_GHOST,
	DEFECT_JOIN_STORM,
	DEFECT_FALSE_PAUSE,
	DEFECT_KNET_RESTART,
	DEFECT_SET_VOTES,
	DEFECT_LAST_MAN_ALONE,
	DEFECT_DOWNSCALE_MISSED,
	DEFECT_CIPHER_RELOAD,
	DEFECT_EARLY_RELEASE,
	DEFECT_SLOWER_PINGS,
	DEFECT_SPLIT_SYNC,
	DEFECT_SHORT_RECOVERY,
	DEFECT_COUNT
};

const struct corosync_defect corosync_defects[DEFECT_COUNT] = {
	{"", ""},
	[DEFECT_ONE_WAY] = {"udpu-one-way", "With udpu, a node stays quorate after a one-way link failure."},
	[DEFECT_TIE_BREAKERS] = {"atb-two-tie-breakers", "With auto_tie_breaker, nodes use different tie breakers."},
	[DEFECT_LAST_MAN] = {"lms-lowered-votes",
			     "With last_man_standing, a node takes lowered expected votes to another partition."},
	[DEFECT_WAIT_FOR_ALL] = {"wfa-disagreement", "With wait_for_all, only some members of a ring wait."},
	[DEFECT_UNKNOWN_SENDER] = {"qdevice-unknown-sender",
				   "A daemon aborts on a quorum device message from a node that it does not know."},
	[DEFECT_WAITS_WHILE_QUORATE] = {"wfa-abort", "A quorate daemon aborts when wait_for_all is activated."},
	[DEFECT_GHOST] = {"cpg-ghost", "A process stays in its group if its node is lost during a sync."},
	[DEFECT_JOIN_STORM] = {"join-storm", "Nodes answer each other's join messages without a pause."},
	[DEFECT_FALSE_PAUSE] = {"false-pause",
				"A daemon that was not paused detects a pause, and drops join messages."},
	[DEFECT_KNET_RESTART] = {"knet-quick-restart",
				 "With knet, a daemon that restarts just after it has joined is not heard."},
	[DEFECT_SET_VOTES] =
		{"votes-disagreement",
		 "After an administrator has changed votes, members of a new ring expect different votes."},
	[DEFECT_LAST_MAN_ALONE] = {"lms-disagreement",
				   "With last_man_standing, only some members of a ring lower their expected votes."},
	[DEFECT_DOWNSCALE_MISSED] = {"downscale-missed",
				     "allow_downscale misses the stop of a daemon while messages are under way."},
	[DEFECT_CIPHER_RELOAD] = {"cipher-reload", "A reload switches to a new cipher before all nodes have got it."},
	[DEFECT_EARLY_RELEASE] =
		{"early-release",
		 "A retransmitted token makes a node free messages that another member still lacks."},
	[DEFECT_SLOWER_PINGS] = {"knet-slower-pings", "A reload that slows knet's pings takes working links down."},
	[DEFECT_SPLIT_SYNC] =
		{"split-sync",
		 "Messages are lost, and a sync hangs, after only some members have ended the previous one."},
	[DEFECT_SHORT_RECOVERY] = {"short-recovery",
				   "After an interrupted recovery, the next one ends although messages are missing."},
};

const uint32_t corosync_defect_count = DEFECT_COUNT;

uint32_t corosync_defect_find(const char *id)
{
	uint32_t defect = DEFECT_COUNT - 1;

	while (defect && strcmp(corosync_defects[defect].id, id) != 0)
		defect--;
	return defect;
}

/* ---- one-way link failures ---- */

/* Is the link down from `from` to `to`, but up in the other direction? */
static bool is_cut_one_way(const struct judge *judge, uint32_t from, uint32_t to)
{
	const struct world_view *view = judge->view;

	return judge_node(judge, to)->up && !view->way(view->world, from, to).is_open &&
	       view->way(view->world, to, from).is_open;
}

/* `left` still believes that it shares a ring with `other`, which has formed a ring without it. */
static bool explain_one_way_cut(const struct judge *judge, uint32_t left, uint32_t other, struct verdict *verdict)
{
	const uint64_t *ring = judge_ring(judge, left);

	if (!set_has(ring, other) || set_has(judge_ring(judge, other), left) ||
	    (judge->check->real_at && real_check_node(judge, left)->settings.uses_knet))
		return false;
	for (uint32_t from = 0; from < judge->check->node_count; from++)
		for (uint32_t to = 0; to < judge->check->node_count; to++) {
			if (!set_has(ring, from) || !set_has(ring, to) || !is_cut_one_way(judge, from, to))
				continue;
			(void)snprintf(verdict->why, sizeof verdict->why,
				       "node " NODE_ID " does not hear node " NODE_ID
				       ", which hears it. Node " NODE_ID
				       " never learns of the ring that forms without it, and stays quorate: " KNOWN
				       " with transport udpu, not with knet",
				       judge_id(judge, to), judge_id(judge, from), judge_id(judge, left));
			verdict->defect = DEFECT_ONE_WAY;
			return true;
		}
	return false;
}

/* ---- settings ---- */

static bool is_quorate_by_tie_breaker(const struct judge *judge, uint32_t node)
{
	const struct twin *model = twins_look(judge, node);

	return model->quorate && model->tie != TWIN_TIE_NONE && twin_total_votes(model) < model->quorum;
}

static bool explain_two_tie_breakers(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (!is_quorate_by_tie_breaker(judge, a) || !is_quorate_by_tie_breaker(judge, b))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "auto_tie_breaker: each partition uses a different tie-breaker node: " KNOWN);
	verdict->defect = DEFECT_TIE_BREAKERS;
	return true;
}

static bool explain_lowered_votes(const struct judge *judge, uint32_t node, struct verdict *verdict)
{
	const struct twin *model = twins_look(judge, node);
	uint32_t expected = twin_own(model)->expected_votes;

	if (!model->last_man || expected >= judge_node(judge, node)->file.expected_votes)
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "last_man_standing has lowered expected votes to %u at node " NODE_ID
		       ", where %u are enough now: " KNOWN,
		       expected, judge_id(judge, node), model->quorum);
	verdict->defect = DEFECT_LAST_MAN;
	return true;
}

static bool explain_wait_for_all(const struct judge *judge, uint32_t waits, uint32_t other, struct verdict *verdict)
{
	if (!twins_look(judge, waits)->waits_for_all || twins_look(judge, other)->waits_for_all)
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "wait_for_all: node " NODE_ID " waits until it sees all nodes, node " NODE_ID
		       " does not: " KNOWN,
		       judge_id(judge, waits), judge_id(judge, other));
	verdict->defect = DEFECT_WAIT_FOR_ALL;
	return true;
}

static bool explain_different_tie_breakers(const struct judge *judge, uint32_t quorate, uint32_t other,
					   struct verdict *verdict)
{
	if (!is_quorate_by_tie_breaker(judge, quorate))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "auto_tie_breaker: node " NODE_ID " sees its tie-breaker node, but node " NODE_ID
		       " uses a different one: " KNOWN,
		       judge_id(judge, quorate), judge_id(judge, other));
	verdict->defect = DEFECT_TIE_BREAKERS;
	return true;
}

/* ---- entry points ---- */

static void blame(struct verdict *verdict, enum defect_number defect, const char *cause)
{
	(void)snprintf(verdict->why, sizeof verdict->why, "%s: " KNOWN, cause);
	verdict->defect = defect;
}

/*
 * After an administrator has changed votes, that may be the cause, so no setting is blamed. A search of real daemons has no
 * other way to tell a known defect, so there the daemons' figures decide.
 */
static bool may_blame_settings(const struct judge *judge)
{
	return !judge->check->administered || judge->check->real_at;
}

static void explain_different_quorums(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	const struct twin *one = twins_look(judge, a), *other = twins_look(judge, b);
	const uint32_t quorate = one->quorate ? a : b;

	if (!judge->check->real_at || one->quorum == other->quorum ||
	    twin_total_votes(one) != twin_total_votes(other))
		return;
	if (real_checks(judge)->has_ring_since_votes)
		blame(verdict, DEFECT_SET_VOTES,
		      "an administrator has changed votes, and the two have kept different expected votes");
	else if (one->last_man && !judge->check->administered &&
		 twin_own(twins_look(judge, quorate))->expected_votes <
			 judge_node(judge, quorate)->file.expected_votes)
		blame(verdict, DEFECT_LAST_MAN_ALONE,
		      "last_man_standing has lowered expected votes on only one of them");
}

/* Each node applies its own new votes first, so some count a total that neither file has, and keep it. */
static bool has_reload_moved_votes(const struct judge *judge)
{
	return judge->check->real_at && real_checks(judge)->reload_gave_votes &&
	       real_checks(judge)->reload_took_votes;
}

static bool explain_moved_votes(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	const struct twin *one = twins_look(judge, a), *other = twins_look(judge, b);

	if (!has_reload_moved_votes(judge) || twin_total_votes(one) != twin_total_votes(other) ||
	    (one->quorum == other->quorum && twin_own(one)->expected_votes == twin_own(other)->expected_votes))
		return false;
	blame(verdict, DEFECT_SET_VOTES,
	      "a reload has moved votes between nodes, and the two have kept different expected votes");
	return true;
}

void why_majority_lacks_quorum(const struct judge *judge, struct verdict *verdict)
{
	if (has_reload_moved_votes(judge))
		blame(verdict, DEFECT_SET_VOTES,
		      "a reload has moved votes between nodes, and left expected votes too high");
}

/* Among an odd number of nodes, a minority takes itself for a half if a node was missing from its previous ring. */
void why_minority_breaks_tie(const struct judge *judge, uint32_t node, struct verdict *verdict)
{
	const uint32_t expected = twin_own(twins_look(judge, node))->expected_votes;

	if (judge->check->real_at && is_quorate_by_tie_breaker(judge, node) && expected % 2 &&
	    (uint32_t)__builtin_popcountll(real_check_node(judge, node)->previous_members) < expected)
		blame(verdict, DEFECT_TIE_BREAKERS,
		      "auto_tie_breaker: a minority has broken a tie, because its previous ring lacked a node");
}

void why_two_quorate(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (explain_one_way_cut(judge, a, b, verdict) || explain_one_way_cut(judge, b, a, verdict) ||
	    !may_blame_settings(judge))
		return;
	if (explain_two_tie_breakers(judge, a, b, verdict) || explain_lowered_votes(judge, a, verdict) ||
	    explain_lowered_votes(judge, b, verdict))
		return;
	why_minority_breaks_tie(judge, a, verdict);
	why_minority_breaks_tie(judge, b, verdict);
}

void why_members_disagree(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (!may_blame_settings(judge) || explain_wait_for_all(judge, a, b, verdict) ||
	    explain_wait_for_all(judge, b, a, verdict) || explain_moved_votes(judge, a, b, verdict) ||
	    explain_different_tie_breakers(judge, a, b, verdict) ||
	    explain_different_tie_breakers(judge, b, a, verdict))
		return;
	explain_different_quorums(judge, a, b, verdict);
}

void why_aborted(const char *message, struct verdict *verdict)
{
	static const struct {
		const char *assertion, *cause;
		enum defect_number defect;
	} known[] = {
		{"sender_node != NULL", "it received a quorum device message from a node that it did not know yet",
		 DEFECT_UNKNOWN_SENDER},
		{"!cluster_is_quorate", "wait_for_all was activated while it was quorate",
		 DEFECT_WAITS_WHILE_QUORATE},
	};

	for (uint32_t i = 0; message && i < sizeof known / sizeof *known; i++)
		if (strstr(message, known[i].assertion))
			blame(verdict, known[i].defect, known[i].cause);
}

/* The ghost is an extra process, of a node outside the ring, at a node whose sync was interrupted. */
void why_group_differs(const struct judge *judge, uint32_t node, const uint64_t *group, struct verdict *verdict)
{
	uint64_t members = ring_members(judge, node);
	bool was_interrupted = false;

	for (uint32_t member = 0; member < judge->check->node_count; member++)
		was_interrupted |= members & node_bit(member) && real_check_node(judge, member)->aborted_sync;
	if (was_interrupted && !(members & ~*group))
		blame(verdict, DEFECT_GHOST, "a new ring has interrupted the sync with a node that was lost");
}

/* The next sync applies the process list of the interrupted one, also if its sender has restarted since. */
void why_process_returned(const struct judge *judge, uint32_t node, struct verdict *verdict)
{
	if (real_check_node(judge, node)->aborted_sync)
		blame(verdict, DEFECT_GHOST, "a new ring has interrupted the sync with a node that has restarted");
}

void why_not_recovered(struct verdict *verdict)
{
	blame(verdict, DEFECT_EARLY_RELEASE,
	      "a retransmitted token has freed the message while one member was cut off, and its sender has left");
}

static bool may_follow_lost_frames(const struct judge *judge, uint32_t rule)
{
	switch (rule) {
	case RULE_CPG_FIFO:
	case RULE_CPG_DELIVERY:
	case RULE_CPG_VIRTUAL_SYNCHRONY:
		return true;
	case RULE_SYNC_ENDS:
	case RULE_ONE_RING:
	case RULE_RING_IN_TIME:
	case RULE_LEAVE_AT_ONCE:
	case RULE_ANSWERED:
	case RULE_CALL_COMPLETES:
	case RULE_PROCESS_GROUP:
		return some_sync_has_not_ended(judge);
	default:
		return false;
	}
}

void why_frames_are_dropped(const struct judge *judge, struct verdict *verdict)
{
	if (!judge->check->real_at || verdict->defect || !may_follow_lost_frames(judge, verdict->rule))
		return;
	if (real_checks(judge)->has_split_sync)
		blame(verdict, DEFECT_SPLIT_SYNC,
		      "a ring has broken when only some of its members had ended their sync");
	else if (real_checks(judge)->has_short_recovery)
		blame(verdict, DEFECT_SHORT_RECOVERY,
		      "a recovery has followed an interrupted one, and has not waited for lost packets");
}

static void blame_false_pause(struct verdict *verdict)
{
	blame(verdict, DEFECT_FALSE_PAUSE,
	      "a daemon that was not paused has logged 'Process pause detected', and dropped join messages");
}

/* A join storm takes old join messages, which a node reads after a pause, or which the network has delayed; or lost ones. */
void why_storm(const struct judge *judge, bool drops_joins, struct verdict *verdict)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;
	uint64_t old_packets_ns = clock->late_ns;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->resumed_ns > old_packets_ns)
			old_packets_ns = real_check_node(judge, node)->resumed_ns;
	if (old_packets_ns && clock->change == CHANGE_MIXED &&
	    judge->seen->time_ns <= old_packets_ns + ring_clock_limit_ns(judge))
		blame(verdict, DEFECT_JOIN_STORM, "a node has received old join messages while a ring was forming");
	else if (drops_joins)
		blame_false_pause(verdict);
	else if (clock->ordered_ns == NEVER_NS && faults_explain_token_loss(judge))
		blame(verdict, DEFECT_JOIN_STORM, "join messages were lost while a ring was forming");
}

void why_cipher_differs(const struct judge *judge, struct verdict *verdict)
{
	if (real_checks(judge)->reload_met_faults)
		blame(verdict, DEFECT_CIPHER_RELOAD,
		      "a fault, jitter or a backlog has delayed the reload at one node, and the others did not wait");
}

void why_not_downscaled(const struct judge *judge, struct verdict *verdict)
{
	for (uint32_t node = 0; judge->check->workload_at && node < judge->check->node_count; node++)
		if (!judge_node(judge, node)->up && workload_node(judge, node)->stopped_with_backlog)
			blame(verdict, DEFECT_DOWNSCALE_MISSED,
			      "the daemon has exited while messages were under way");
}

static bool have_slower_pings_cut_links(const struct judge *judge)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;
	const uint64_t slowed_ns = real_checks(judge)->pings_slowed_ns;
	const struct ring_timeouts *timeouts = &clock->longest;

	return slowed_ns && clock->reload_cut_ns >= slowed_ns &&
	       judge->seen->time_ns <= slowed_ns + timeouts->link_up_ns + timeouts->token_ns + timeouts->consensus_ns;
}

void why_packets_are_missing(const struct judge *judge, struct verdict *verdict)
{
	if (have_slower_pings_cut_links(judge))
		blame(verdict, DEFECT_SLOWER_PINGS, "a reload has slowed knet's pings, and taken its links down");
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->unaware_peers & real_check_node(judge, node)->reach)
			blame(verdict, DEFECT_KNET_RESTART,
			      "a daemon has restarted just after it joined, and before knet took its links down");
}

void why_ring_is_late(const struct judge *judge, struct verdict *verdict)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;

	why_packets_are_missing(judge, verdict);
	if (clock->false_pause_ns && clock->false_pause_ns >= clock->change_ns)
		blame_false_pause(verdict);
}
