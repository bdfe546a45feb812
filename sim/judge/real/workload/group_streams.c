/* The messages of one sender at one receiver: whole, from a member, in order, and all of them. */
#include "sim/judge/real/workload/workload_checks.h"

static void say_receiver(char text[512], const struct judge *judge, uint32_t node,
			 const struct group_receiver *receiver)
{
	say_process(text, judge_id(judge, node), receiver->pid);
}

static void report_integrity(const struct judge *judge, const struct group_receiver *receiver,
			     const struct workload_report *report)
{
	const bool is_corrupt = report->kind == WORKLOAD_CORRUPT;
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CPG_INTEGRITY, judge->seen->node))
		return;
	say(verdict.expected, is_corrupt ? "a message is delivered as it was sent"
					 : "a message comes from a member of the receiver's current view");
	say_receiver(verdict.came, judge, judge->seen->node, receiver);
	say(verdict.came, " got %u bytes from ", report->size);
	say_process(verdict.came, report->from_nodeid, report->from_pid);
	if (is_corrupt)
		say(verdict.came, ", which are wrong from offset %u", report->offset);
	else
		say(verdict.came, ", which is not a member");
	workload_report_violation(judge, &verdict);
}

static void report_sequence(const struct judge *judge, const struct group_receiver *receiver,
			    const struct view_member *sender, uint32_t seq)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CPG_FIFO, judge->seen->node))
		return;
	say(verdict.expected, seq > sender->seq ? "a member's messages are delivered without a gap"
						: "a member's messages are delivered once, in the order of sending");
	say_receiver(verdict.came, judge, judge->seen->node, receiver);
	say(verdict.came, " got message %u of ", seq);
	say_process(verdict.came, sender->nodeid, sender->pid);
	say(verdict.came, " when message %u was due", sender->seq + 1);
	workload_report_violation(judge, &verdict);
}

/* A message without a header is counted, and the next one with a header confirms the count. */
static void check_sequence(const struct judge *judge, const struct group_receiver *receiver,
			   struct view_member *sender, const struct workload_report *report)
{
	if (!report->client) {
		sender->seq++;
		return;
	}
	if (sender->knows_seq && !sender->may_have_gap) {
		judge_exercise(judge, RULE_CPG_FIFO);
		if (report->seq != sender->seq + 1 || (sender->client && sender->client != report->client))
			report_sequence(judge, receiver, sender, report->seq);
	} else if (sender->client == report->client && report->seq <= sender->seq) {
		report_sequence(judge, receiver, sender, report->seq);
	}
	sender->client = report->client;
	sender->seq = report->seq;
	sender->knows_seq = 1;
	sender->may_have_gap = 0;
}

void group_streams_deliver(const struct judge *judge, struct group_receiver *receiver,
			   const struct workload_report *report)
{
	struct view_member *sender = view_find(receiver, report->from_nodeid, report->from_pid);
	const bool is_surprise =
		!sender || (report->client && sender->client && sender->client != report->client) ||
		(report->client && !sender->client && sender->knows_seq && report->seq != sender->seq + 1);
	const bool is_excused = is_surprise && process_is_waived(judge, judge->seen->node, report->from_nodeid,
								 report->from_pid, receiver->group);

	judge_exercise(judge, RULE_CPG_INTEGRITY);
	if (report->kind == WORKLOAD_CORRUPT || (!sender && !is_excused)) {
		report_integrity(judge, receiver, report);
		return;
	}
	if (sender && is_excused)
		sender->knows_seq = 0; /* the receiver may have missed that it left and joined again */
	if (sender)
		check_sequence(judge, receiver, sender, report);
	segment_add(judge, receiver,
		    (struct group_event){.nodeid = report->from_nodeid,
					 .pid = report->from_pid,
					 .client = report->client,
					 .seq = report->seq,
					 .size = report->size});
}

/* ---- accepted messages are delivered ---- */

/* The sender's connection, if the receiver must have all its messages since some point. */
static const struct connection_record *followed_record(const struct judge *judge, uint32_t node,
						       const struct group_receiver *receiver,
						       const struct view_member *sender)
{
	const bool is_self = sender->nodeid == judge_id(judge, node) && sender->pid == receiver->pid;

	if (!sender->knows_seq || sender->may_have_gap ||
	    process_is_waived(judge, node, sender->nodeid, sender->pid, receiver->group))
		return NULL;
	return record_find(judge, sender->nodeid, is_self ? receiver->client : sender->client);
}

static void check_count(const struct judge *judge, uint32_t node, const struct group_receiver *receiver,
			const struct view_member *sender, uint32_t sent, const char *when)
{
	struct verdict verdict;

	judge_exercise(judge, RULE_CPG_DELIVERY);
	if (sender->seq >= sent || !workload_violation(judge, &verdict, RULE_CPG_DELIVERY, node))
		return;
	say(verdict.expected, "each message that libcpg has accepted is delivered to the members of the group %s",
	    when);
	say_receiver(verdict.came, judge, node, receiver);
	say(verdict.came, " got messages up to number %u of ", sender->seq);
	say_process(verdict.came, sender->nodeid, sender->pid);
	say(verdict.came, ", which has sent %u", sent);
	workload_report_violation(judge, &verdict);
}

/* A sync also uses PROCDOWN, for processes that ended while their node was away. */
void group_streams_member_leaves(const struct judge *judge, const struct group_receiver *receiver,
				 const struct view_member *member, uint32_t reason)
{
	const uint32_t node = judge->seen->node;
	const struct connection_record *record = followed_record(judge, node, receiver, member);

	if (record && (reason == CPG_LEAVE || (reason == CPG_PROCDOWN && record->has_finalized &&
					       ring_history_is_current(judge, node, receiver->ring))))
		check_count(judge, node, receiver, member, record->sent, "before its sender leaves");
}

void group_streams_end(const struct judge *judge, uint32_t node, const struct group_receiver *receiver)
{
	for (uint32_t i = 0; i < receiver->member_count; i++) {
		const struct connection_record *record =
			followed_record(judge, node, receiver, &receiver->members[i]);

		if (record)
			check_count(judge, node, receiver, &receiver->members[i], record->sent,
				    "once the ring is stable");
	}
}
