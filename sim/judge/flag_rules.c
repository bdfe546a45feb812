/* A core's outputs follow its input before any core gets another. So one record, of the current input, is enough. */
#include "sim/judge/flag_rules.h"

#include <stdio.h>
#include <string.h>

#include "sim/judge/model/twin_comparison.h"

static const char *const kind_names[] = {
	[VQ_NODELIST] = "nodelist", [VQ_QUORUM] = "quorum", [VQ_EXPECTED_VOTES] = "expected votes"};

/* The reference model would report the same again. */
static void report(const struct judge *judge, enum rule_number rule, uint32_t client, const char *expected,
		   const char *came)
{
	twins_diverge(judge, judge->check->input.node);
	judge_say(judge, rule, judge->check->input.node, client, expected, came);
}

static void report_notification(const struct judge *judge, enum rule_number rule, const char *expected)
{
	twins_diverge(judge, judge->check->input.node);
	judge_say_notification(judge, rule, judge->check->input.node, expected);
}

/* ---- the end of an input ---- */

static void check_counts(const struct judge *judge, uint32_t client, const struct core_input *input)
{
	static const enum rule_number rules[] = {[VQ_NODELIST] = RULE_NODELIST_EACH_RING,
						 [VQ_QUORUM] = RULE_QUORUM_EACH_RING,
						 [VQ_EXPECTED_VOTES] = RULE_EVERY_TRACKER};
	const struct flag_state *tracker = &judge_client(judge, client)->flags;

	for (uint32_t kind = VQ_NODELIST; kind <= VQ_EXPECTED_VOTES; kind++) {
		char expected[64], came[64];

		if (tracker->received[kind] >= input->due[kind])
			continue;
		(void)snprintf(expected, sizeof expected, "the tracker gets a %s notification", kind_names[kind]);
		(void)snprintf(came, sizeof came, "the tracker gets no %s notification", kind_names[kind]);
		report(judge, rules[kind], client, expected, came);
	}
}

static void end_input(const struct judge *judge)
{
	struct core_input *input = &judge->check->input;
	const bool has_news = input->due[VQ_NODELIST] || input->due[VQ_QUORUM] || input->due[VQ_EXPECTED_VOTES];

	if (input->kind == OBSERVE_ACTIVATED && !input->due[VQ_QUORUM] && !input->has_aborted)
		report(judge, RULE_PRIMARY_TOLD, NOBODY, "the node reports the result of the sync",
		       "the node ends the sync without a report");
	for (uint32_t client = 0; has_news && client < judge->check->client_count; client++) {
		struct flag_state *tracker = &judge_client(judge, client)->flags;

		if (judge->scenario->clients[client].node != input->node)
			continue;
		if (tracker->is_tracking && !input->has_aborted)
			check_counts(judge, client, input);
		memset(tracker->received, 0, sizeof tracker->received);
	}
	*input = (struct core_input){.node = input->node, .caller = NOBODY};
}

static void begin_input(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct core_input *input = &judge->check->input;

	end_input(judge);
	input->kind = seen->kind;
	input->node = seen->node;
	input->due[VQ_NODELIST] = seen->kind == OBSERVE_CORE_TURN;
	if (seen->kind == OBSERVE_CORE_REQUEST && seen->request->op == VQ_OP_TRACKSTART) {
		input->caller = seen->client;
		input->context = seen->request->context;
		input->snapshot_due = seen->request->flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES) ? 2 : 0;
	}
	if (seen->kind == OBSERVE_CORE_OPEN || seen->kind == OBSERVE_CORE_CLOSE)
		judge_client(judge, seen->client)->flags.is_tracking = false;
	for (uint32_t client = 0; seen->kind == OBSERVE_CORE_START && client < judge->check->client_count; client++)
		if (judge->scenario->clients[client].node == seen->node)
			judge_client(judge, client)->flags.is_tracking = false;
}

/* ---- outputs ---- */

static bool lists_ring(const struct judge *judge, const struct vq_notification *notification)
{
	uint32_t at = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (set_has(judge_ring(judge, judge->seen->node), node) &&
		    (at == notification->count || notification->entries[at++].nodeid != judge_id(judge, node)))
			return false;
	return at == notification->count &&
	       ring_equal(notification->ring, judge_node(judge, judge->seen->node)->ring);
}

/* During a sync, quorate may have changed without a report. */
static void check_content(const struct judge *judge, uint64_t context, bool is_snapshot)
{
	const struct vq_notification *notification = judge->seen->notification;
	const struct seen_node *node = judge_node(judge, judge->seen->node);

	if (notification->context != context)
		report_notification(judge, RULE_CONTEXT, "the context that was given to trackstart");
	else if (notification->kind == VQ_NODELIST && node->rings && !lists_ring(judge, notification))
		report_notification(judge, RULE_NODELIST, "the node's ring and its members");
	else if (notification->kind == VQ_QUORUM && !(is_snapshot && node->in_sync) &&
		 notification->quorate != node->quorate)
		report_notification(judge, RULE_I5, "the quorum state that the node has reported last");
}

static void check_snapshot(const struct judge *judge, struct core_input *input)
{
	const uint32_t kind = input->snapshot_due == 2 ? VQ_NODELIST : VQ_QUORUM;

	if (!input->snapshot_due || judge->seen->notification->kind != kind) {
		report_notification(judge, RULE_SNAPSHOT,
				    !input->snapshot_due  ? "no notification, or no further one, for these flags"
				    : kind == VQ_NODELIST ? "a nodelist notification"
							  : "a quorum notification");
		return;
	}
	input->snapshot_due--;
	check_content(judge, input->context, true);
}

/* The reference model decides which are due. */
static void check_extra_info(const struct judge *judge, const struct core_input *input)
{
	const struct flag_state *tracker = &judge_client(judge, judge->seen->client)->flags;

	if (judge->seen->client == input->caller && input->snapshot_due)
		report_notification(judge, RULE_SNAPSHOT, "a nodelist and a quorum notification first");
	else if (judge->seen->client == input->caller)
		check_content(judge, input->context, true);
	else if (!tracker->is_tracking)
		report_notification(judge, RULE_I10, "no notification: the client is not tracking");
	else
		check_content(judge, tracker->context, false);
}

static void check_notification(const struct judge *judge, struct core_input *input)
{
	struct flag_state *tracker = &judge_client(judge, judge->seen->client)->flags;
	const uint32_t kind = judge->seen->notification->kind;

	if (kind == VQ_EXTRA_INFO) {
		check_extra_info(judge, input);
	} else if (judge->seen->client == input->caller) {
		check_snapshot(judge, input);
	} else if (!tracker->is_tracking) {
		report_notification(judge, RULE_I10, "no notification: the client is not tracking");
	} else if (tracker->received[kind] == input->due[kind] && kind != VQ_EXPECTED_VOTES) {
		report_notification(judge, kind == VQ_NODELIST ? RULE_I9 : RULE_QUORUM_ON_CHANGE,
				    "no such notification: there is no change that it could report");
	} else {
		if (++tracker->received[kind] > input->due[kind]) /* what one tracker gets, all must */
			input->due[kind]++;
		check_content(judge, tracker->context, false);
	}
}

static void check_primary(const struct judge *judge, struct core_input *input)
{
	const struct seen_node *node = judge_node(judge, judge->seen->node);

	if (input->kind == OBSERVE_ACTIVATED
		    ? input->due[VQ_QUORUM] != 0
		    : node->up && (node->in_sync || node->quorate == (judge->seen->number != 0)))
		report(judge, RULE_QUORUM_ON_CHANGE, NOBODY,
		       "one report at the end of a sync, and otherwise only changes",
		       "it reports its quorum state again");
	input->due[VQ_QUORUM]++;
}

static void check_answer(const struct judge *judge, const struct core_input *input)
{
	const struct observation *seen = judge->seen;
	struct flag_state *tracker = &judge_client(judge, seen->client)->flags;
	const bool is_start = seen->request->op == VQ_OP_TRACKSTART;
	const int due = is_start ? (tracker->is_tracking ? VQ_ERR_EXIST : VQ_OK)
				 : (tracker->is_tracking ? VQ_OK : VQ_ERR_NOT_EXIST);

	if (input->has_aborted || !seen->reply || (!is_start && seen->request->op != VQ_OP_TRACKSTOP))
		return;
	if (seen->reply->error != due)
		report(judge, is_start ? RULE_TRACKSTART_REPLY : RULE_TRACKSTOP_REPLY, seen->client, say_error(due),
		       say_error(seen->reply->error));
	if (input->snapshot_due)
		report(judge, RULE_SNAPSHOT, seen->client, "a nodelist and a quorum notification before the reply",
		       input->snapshot_due == 2 ? "neither" : "only the nodelist");
	if (is_start && !tracker->is_tracking)
		tracker->context = seen->request->context;
	tracker->is_tracking = is_start && (tracker->is_tracking ||
					    seen->request->flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY));
}

/* Only a leak cannot be on purpose. */
static void report_host_check(const struct judge *judge)
{
	static const struct {
		enum rule_number rule;
		const char *expected;
	} checks[] = {
		[CORE_CHECK_LOG] = {RULE_NO_LOGGED_ERROR,
				    "votequorum logs only the warnings that corosync 3.1.7 has"},
		[CORE_CHECK_NODELIST] = {RULE_SETTINGS,
					 "each node of the nodelist counts once, whichever keys it has"},
		[CORE_CHECK_FIXED_KEYS] = {RULE_SETTINGS,
					   "options that are read only at the start become read-only in cmap"},
		[CORE_CHECK_HEAP] = {RULE_NO_LEAK, "a reload of the same file does not grow the heap"},
	};
	const struct observation *seen = judge->seen;
	struct verdict verdict;

	judge_exercise(judge, checks[seen->number].rule);
	if (!seen->text || !judge_breach(judge, &verdict, checks[seen->number].rule, NOBODY, NOBODY))
		return;
	verdict.node = seen->node;
	verdict.check = seen->number == CORE_CHECK_HEAP ? CHECK_OTHER : CHECK_REFERENCE_MODEL;
	verdict.variant = (uint32_t)seen->number;
	say_text(verdict.expected, checks[seen->number].expected);
	say_text(verdict.came, seen->text);
	judge_tell(judge, &verdict);
}

void flag_rules_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct core_input *input = &judge->check->input;

	switch (seen->kind) {
	case OBSERVE_QUEUED:
		if (!is_of_libquorum(judge, seen->client))
			check_notification(judge, input);
		break;
	case OBSERVE_PRIMARY:
		check_primary(judge, input);
		break;
	case OBSERVE_CORE_ANSWER:
		if (seen->request)
			check_answer(judge, input);
		break;
	case OBSERVE_CORE_CHECKED:
		report_host_check(judge);
		break;
	case OBSERVE_CORE_ABORT:
		input->has_aborted = true;
		break;
	case OBSERVE_STEP_END:
	case OBSERVE_NODE_DOWN:
		end_input(judge);
		break;
	case OBSERVE_RING:
	case OBSERVE_ACTIVATED:
	case OBSERVE_DELIVERED:
	case OBSERVE_TIMER:
		begin_input(judge);
		break;
	default:
		if (seen->kind >= OBSERVE_CORE_START && seen->kind <= OBSERVE_CORE_REQUEST)
			begin_input(judge);
	}
}
