/* The rule `answered` for corosync-cfgtool -H and -k. */
#include "sim/judge/real/real_checks.h"

#include "sim/judge/real/exemptions.h"

bool is_cfg_request(const struct observation *seen)
{
	return seen->kind == OBSERVE_ADMIN_CALL && (seen->verb == VERB_STOP || seen->verb == VERB_KILL);
}

static bool may_be_refused(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->number == VQ_ERR_TRY_AGAIN || seen->number == VQ_ERR_LIBRARY)
		return true;
	if (seen->verb == VERB_KILL) /* the target may have left the ring */
		return check_is_waived(judge, CHECK_KILL_REPLY);
	/* Another request may be pending, and only one that is not forced can be vetoed. */
	return (seen->number == VQ_ERR_EXIST || (seen->number == VQ_ERR_BUSY && !seen->context)) &&
	       check_is_waived(judge, CHECK_SHUTDOWN_REPLY);
}

static void check_result(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct verdict verdict;

	judge_exercise(judge, RULE_ANSWERED);
	if (seen->number == VQ_OK || may_be_refused(judge) ||
	    !judge_breach(judge, &verdict, RULE_ANSWERED, seen->node, NOBODY))
		return;
	verdict.check = seen->verb == VERB_KILL ? CHECK_KILL_REPLY : CHECK_SHUTDOWN_REPLY;
	say(verdict.expected, "%s returns OK",
	    seen->verb == VERB_KILL ? "corosync_cfg_kill_node for a member of the ring"
	    : seen->context         ? "a forced corosync_cfg_try_shutdown"
				    : "corosync_cfg_try_shutdown without a veto");
	say_text(verdict.came, say_error((int)seen->number));
	judge_tell(judge, &verdict);
}

void cfg_requests_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_NODE_DOWN)
		real_check_node(judge, seen->node)->exit_due_ns = 0;
	if (!is_cfg_request(seen))
		return;
	check_result(judge);
	if (seen->number != VQ_OK || !judge_node(judge, seen->node)->up)
		return;
	real_check_node(judge, seen->node)->exit_due_ns = seen->time_ns;
	real_check_node(judge, seen->node)->exit_verb = (uint8_t)seen->verb;
}

void cfg_requests_settled(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct real_check_node *state = real_check_node(judge, node);
		const bool is_kill = state->exit_verb == VERB_KILL;
		struct verdict verdict;

		/* After a change, a kill may have been delivered on a ring without its target. */
		if (state->exit_due_ns <= (is_kill ? real_checks(judge)->clock.change_ns : 0) ||
		    check_is_waived(judge, CHECK_KILL_EXIT) ||
		    !judge_breach(judge, &verdict, RULE_ANSWERED, node, NOBODY))
			continue;
		verdict.check = CHECK_KILL_EXIT;
		say(verdict.expected, "node " NODE_ID " exits after corosync_cfg_%s has returned OK",
		    judge_id(judge, node), is_kill ? "kill_node" : "try_shutdown");
		say(verdict.came, "its daemon is still running");
		judge_tell(judge, &verdict);
	}
}
