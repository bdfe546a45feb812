/* Each receiver's view of its process group: every confchg against the view before it, and the view against the truth. */
#include "sim/judge/real/workload/workload_checks.h"

#include <string.h>

void say_process(char text[512], uint32_t nodeid, uint32_t pid)
{
	say(text, "process " NODE_ID "/%u", nodeid, pid);
}

static const char *reason_name(uint32_t reason)
{
	static const char *const names[] = {[CPG_JOIN] = "CPG_REASON_JOIN",
					    [CPG_LEAVE] = "CPG_REASON_LEAVE",
					    [CPG_NODEDOWN] = "CPG_REASON_NODEDOWN",
					    [CPG_NODEUP] = "CPG_REASON_NODEUP",
					    [CPG_PROCDOWN] = "CPG_REASON_PROCDOWN"};

	return reason >= CPG_JOIN && reason <= CPG_PROCDOWN ? names[reason] : "an undefined reason";
}

struct view_member *view_find(struct group_receiver *receiver, uint32_t nodeid, uint32_t pid)
{
	for (uint32_t i = 0; i < receiver->member_count; i++)
		if (receiver->members[i].nodeid == nodeid && receiver->members[i].pid == pid)
			return &receiver->members[i];
	return NULL;
}

static bool is_listed(const struct workload_list *list, uint32_t nodeid, uint32_t pid)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (list->entries[i].nodeid == nodeid && list->entries[i].pid == pid)
			return true;
	return false;
}

/* ---- one confchg ---- */

/* Starts the verdict "process R was told that process P leaves with REASON", for the caller to complete. */
static bool confchg_violation(const struct judge *judge, struct verdict *verdict,
			      const struct group_receiver *receiver, const char *action,
			      const struct workload_address *subject)
{
	if (!workload_violation(judge, verdict, RULE_CPG_CONFCHG, judge->seen->node))
		return false;
	say_process(verdict->came, judge_id(judge, judge->seen->node), receiver->pid);
	say(verdict->came, " got a confchg in which ");
	say_process(verdict->came, subject->nodeid, subject->pid);
	say(verdict->came, " %s", action);
	if (subject->reason)
		say(verdict->came, " with %s", reason_name(subject->reason));
	return true;
}

static void report_confchg(const struct judge *judge, const struct group_receiver *receiver, const char *expected,
			   const char *action, const struct workload_address *subject, const char *problem)
{
	struct verdict verdict;

	if (!confchg_violation(judge, &verdict, receiver, action, subject))
		return;
	say_text(verdict.expected, expected);
	say_text(verdict.came, problem);
	workload_report_violation(judge, &verdict);
}

static void check_leave_reason(const struct judge *judge, const struct group_receiver *receiver,
			       const struct workload_address *left)
{
	const uint32_t node = judge_index(judge, left->nodeid);
	const struct process_past past = process_past(judge, left->nodeid, left->pid, receiver->group);
	struct verdict verdict;

	if (left->reason != CPG_LEAVE && left->reason != CPG_NODEDOWN && left->reason != CPG_PROCDOWN)
		report_confchg(judge, receiver, "a process leaves with the reason LEAVE, PROCDOWN or NODEDOWN",
			       "leaves", left, "");
	if (left->reason == CPG_NODEDOWN && node == judge->seen->node)
		report_confchg(judge, receiver, "CPG_REASON_NODEDOWN is for processes of other nodes", "leaves", left,
			       "");
	if (!past.is_complete)
		return;
	if (left->reason == CPG_LEAVE && !past.called_leave)
		report_confchg(judge, receiver, "CPG_REASON_LEAVE is for a process that has called cpg_leave",
			       "leaves", left, ", but it has not called cpg_leave");
	if (left->reason != CPG_PROCDOWN || past.has_ended ||
	    !confchg_violation(judge, &verdict, receiver, "leaves", left))
		return;
	say(verdict.expected, "CPG_REASON_PROCDOWN is for a process whose connection has ended");
	say(verdict.came, ", but it is connected, and its daemon runs");
	workload_defer_violation(judge, &verdict, node);
}

static void remove_member(const struct judge *judge, struct group_receiver *receiver,
			  const struct workload_address *left)
{
	struct view_member *member = view_find(receiver, left->nodeid, left->pid);

	if (!member) {
		if (left->reason == CPG_NODEDOWN ||
		    !process_is_waived(judge, judge->seen->node, left->nodeid, left->pid, receiver->group))
			report_confchg(judge, receiver, "a process that leaves was a member of the previous view",
				       "leaves", left, ", but it was not a member");
		return;
	}
	check_leave_reason(judge, receiver, left);
	group_streams_member_leaves(judge, receiver, member, left->reason);
	if (left->reason == CPG_NODEDOWN)
		receiver->went_down |= nodeid_bit(judge, left->nodeid);
	else
		segment_add(judge, receiver,
			    (struct group_event){
				    .nodeid = left->nodeid, .pid = left->pid, .reason = (uint8_t)left->reason});
	*member = receiver->members[--receiver->member_count];
}

static void append_member(struct group_receiver *receiver, const struct workload_address *address, bool sees_all)
{
	if (receiver->member_count < WORKLOAD_LIST_MAX)
		receiver->members[receiver->member_count++] =
			(struct view_member){.nodeid = address->nodeid,
					     .pid = address->pid,
					     .knows_seq = sees_all,
					     .has_come_up = address->reason == CPG_NODEUP};
}

static void add_member(const struct judge *judge, struct group_receiver *receiver,
		       const struct workload_address *joined)
{
	if (view_find(receiver, joined->nodeid, joined->pid)) {
		report_confchg(judge, receiver, "a process that joins was not a member of the previous view", "joins",
			       joined, ", but it was a member already");
		return;
	}
	if (joined->reason != CPG_JOIN &&
	    (joined->reason != CPG_NODEUP || joined->nodeid == judge_id(judge, judge->seen->node)))
		report_confchg(judge, receiver, "a process joins with the reason JOIN or, from another node, NODEUP",
			       "joins", joined, "");
	append_member(receiver, joined, joined->reason == CPG_JOIN);
	if (joined->reason == CPG_JOIN)
		segment_add(judge, receiver,
			    (struct group_event){.nodeid = joined->nodeid, .pid = joined->pid, .reason = CPG_JOIN});
}

static void check_member_list(const struct judge *judge, struct group_receiver *receiver,
			      const struct workload_list *members)
{
	static const char expected[] = "the member list is the previous one, without who leaves and with who joins";

	for (uint32_t i = 0; i < members->count; i++)
		if (!view_find(receiver, members->entries[i].nodeid, members->entries[i].pid))
			report_confchg(judge, receiver, expected, "is a member", &members->entries[i],
				       ", but it has left or never joined");
	for (const struct view_member *member = receiver->members;
	     member < receiver->members + receiver->member_count; member++)
		if (!is_listed(members, member->nodeid, member->pid))
			report_confchg(judge, receiver, expected, "is not a member",
				       &(struct workload_address){member->nodeid, member->pid, 0},
				       ", but it has joined and not left");
	if (members->count > receiver->member_count)
		report_confchg(judge, receiver, "the member list has each process once", "is the first member",
			       &members->entries[0], ", and a member is listed twice");
}

/* The processes that a sync removes from a group come in one confchg, and so do those that it adds. */
static void check_sync_confchg(const struct judge *judge, struct group_receiver *receiver, const char *action,
			       const struct workload_list *list, uint32_t reason)
{
	if (!list->count || list->entries[0].reason != reason)
		return;
	if (receiver->has_ring && receiver->sync_reasons >> reason & 1)
		report_confchg(judge, receiver, "the nodes that leave or join with one ring come in one confchg",
			       action, &list->entries[0], ", after another such confchg in the same sync");
	receiver->sync_reasons |= (uint8_t)(1u << reason);
}

static void first_confchg(const struct judge *judge, struct group_receiver *receiver,
			  const struct workload_report *report)
{
	const struct workload_address own = {judge_id(judge, judge->seen->node), receiver->pid, 0};

	if (!is_listed(&report->joined, own.nodeid, own.pid) || !is_listed(&report->members, own.nodeid, own.pid))
		report_confchg(judge, receiver, "the first confchg after cpg_join has the caller's own join",
			       "does not join", &own, "");
	for (uint32_t i = 0; i < report->members.count; i++) {
		const struct workload_address *member = &report->members.entries[i];

		append_member(receiver, member, is_listed(&report->joined, member->nodeid, member->pid));
		connections_note_event(
			judge, receiver,
			&(struct group_event){.nodeid = member->nodeid, .pid = member->pid, .reason = CPG_JOIN});
	}
	receiver->has_view = 1;
	if (!receiver->ring.seq)
		return;
	receiver->has_ring = 1;
	segment_open(judge, receiver, false);
}

static void stop_receiving(const struct judge *judge, struct group_receiver *receiver)
{
	segment_close(judge, receiver, SEGMENT_CUT, (struct vq_ring_id){0});
	receiver->client = 0;
}

/* corosync 3.1.7 keeps notifying a process that has left, until it disconnects. Those events are ignored. */
static void handle_confchg(const struct judge *judge, struct group_receiver *receiver,
			   const struct workload_report *report)
{
	judge_exercise(judge, RULE_CPG_CONFCHG);
	if (!receiver->has_view) {
		first_confchg(judge, receiver, report);
		return;
	}
	for (uint32_t i = 0; i < report->left.count; i++)
		remove_member(judge, receiver, &report->left.entries[i]);
	for (uint32_t i = 0; i < report->joined.count; i++)
		add_member(judge, receiver, &report->joined.entries[i]);
	check_member_list(judge, receiver, &report->members);
	check_sync_confchg(judge, receiver, "leaves", &report->left, CPG_NODEDOWN);
	check_sync_confchg(judge, receiver, "joins", &report->joined, CPG_NODEUP);
	if (is_listed(&report->left, judge_id(judge, judge->seen->node), receiver->pid))
		stop_receiving(judge, receiver);
}

/* ---- ring callbacks ---- */

static void say_ghost(struct verdict *verdict, const struct judge *judge, uint32_t node,
		      const struct group_receiver *receiver, const struct view_member *ghost, const char *problem)
{
	say(verdict->expected, "a process group has only running processes on the members of the ring");
	say_process(verdict->came, judge_id(judge, node), receiver->pid);
	say(verdict->came, " sees ");
	say_process(verdict->came, ghost->nodeid, ghost->pid);
	say(verdict->came, " in its group, %s", problem);
}

static void report_ghost(const struct judge *judge, uint32_t node, const struct group_receiver *receiver,
			 const struct view_member *ghost, const char *problem)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_PROCESS_GROUP, node))
		return;
	say_ghost(&verdict, judge, node, receiver, ghost, problem);
	/* No sync explains a process of a member that has ended after the last one. */
	if (nodeid_bit(judge, ghost->nodeid) & ~ring_members(judge, node) ||
	    process_past(judge, ghost->nodeid, ghost->pid, receiver->group).gone_ns <=
		    workload_node(judge, node)->change_ns)
		verdict.variant = GROUP_HAS_STALE_PROCESS;
	workload_report_violation(judge, &verdict);
}

/* A sync must not add a process that ended before the daemon of its node started. */
static void check_not_returned(const struct judge *judge, const struct group_receiver *receiver,
			       const struct view_member *member, struct vq_ring_id ring)
{
	const struct process_past past = process_past(judge, member->nodeid, member->pid, receiver->group);
	struct verdict verdict;

	if (!member->has_come_up || !past.has_ended ||
	    !ring_history_is_after_boot(judge, judge_index(judge, member->nodeid), ring, past.last_boot) ||
	    !workload_violation(judge, &verdict, RULE_PROCESS_GROUP, judge->seen->node))
		return;
	say_ghost(&verdict, judge, judge->seen->node, receiver, member,
		  "although it ended before its node restarted");
	verdict.variant = GROUP_HAS_RETURNED_PROCESS;
	workload_report_violation(judge, &verdict);
}

static void report_transition(const struct judge *judge, const struct group_receiver *receiver, uint32_t other,
			      struct vq_ring_id ring, bool was_apart)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CPG_CONFCHG, judge->seen->node))
		return;
	say(verdict.expected, was_apart ? "the processes of a node that was on another ring meanwhile leave with "
					  "CPG_REASON_NODEDOWN, and join again"
					: "CPG_REASON_NODEDOWN is for a node that has left the ring");
	say_process(verdict.came, judge_id(judge, judge->seen->node), receiver->pid);
	say(verdict.came, " went from ");
	say_ring_id(verdict.came, receiver->ring);
	say(verdict.came, " to ");
	say_ring_id(verdict.came, ring);
	say(verdict.came,
	    was_apart ? " without such a confchg for node " NODE_ID ", which did not come along"
		      : " with such a confchg for node " NODE_ID ", which came along",
	    judge_id(judge, other));
	workload_report_violation(judge, &verdict);
}

/* Marks the node's processes that have stayed in the view. False: there are none. */
static bool allow_gap(const struct judge *judge, struct group_receiver *receiver, uint32_t node)
{
	bool has_any = false;

	for (uint32_t i = 0; i < receiver->member_count; i++)
		if (receiver->members[i].nodeid == judge_id(judge, node) && !receiver->members[i].has_come_up)
			receiver->members[i].may_have_gap = has_any = true;
	return has_any;
}

static void check_transition(const struct judge *judge, struct group_receiver *receiver, struct vq_ring_id ring,
			     uint64_t members)
{
	const uint32_t node = judge->seen->node;
	const struct check_subject subject = {
		.check = CHECK_NODE_WAS_AWAY, .node = node, .from = receiver->ring, .to = ring};

	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		const bool went_down = receiver->went_down & node_bit(other);
		enum ring_path path;

		if (other == node || !(members & node_bit(other)))
			continue;
		path = ring_history_compare(judge, node, other, receiver->ring, ring);
		if (path == PATH_SHARED && went_down)
			report_transition(judge, receiver, other, ring, false);
		if (path == PATH_SHARED)
			continue;
		if (allow_gap(judge, receiver, other) && path == PATH_APART && !subject_is_waived(judge, subject))
			report_transition(judge, receiver, other, ring, true);
	}
}

static void handle_ring(const struct judge *judge, struct group_receiver *receiver,
			const struct workload_report *report)
{
	const struct vq_ring_id ring = reported_ring(report);
	const uint64_t members = listed_nodes(judge, &report->members);
	const bool is_change = receiver->has_ring;

	if (is_change && ring_equal(ring, receiver->ring)) /* the initial callback */
		return;
	if (is_change) {
		judge_exercise(judge, RULE_PROCESS_GROUP);
		for (uint32_t i = 0; i < receiver->member_count; i++)
			if (!(members & nodeid_bit(judge, receiver->members[i].nodeid)))
				report_ghost(judge, judge->seen->node, receiver, &receiver->members[i],
					     "on a node that is not a member of the ring");
			else
				check_not_returned(judge, receiver, &receiver->members[i], ring);
		check_transition(judge, receiver, ring, members);
		segment_close(judge, receiver, SEGMENT_AT_RING, ring);
	}
	receiver->ring = ring;
	receiver->went_down = receiver->sync_reasons = 0;
	for (uint32_t i = 0; i < receiver->member_count; i++)
		receiver->members[i].has_come_up = 0;
	receiver->has_ring = receiver->has_view;
	if (receiver->has_view)
		segment_open(judge, receiver, is_change);
}

/* ---- entry points ---- */

void group_views_report(const struct judge *judge, const struct workload_report *report)
{
	struct workload_check_node *own = workload_node(judge, judge->seen->node);
	struct group_receiver *receiver = &own->receivers[report->slot % WORKLOAD_GROUP_SLOTS];

	if (report->kind == WORKLOAD_JOINING || report->kind >= WORKLOAD_SENT)
		connections_report(judge, report);
	if (report->kind == WORKLOAD_JOINING) {
		stop_receiving(judge, receiver);
		memset(receiver, 0, offsetof(struct group_receiver, members));
		receiver->client = report->client;
		receiver->pid = report->pid;
		receiver->group = report->group;
	}
	if (!receiver->client || receiver->pid != report->pid)
		return;
	if (report->kind == WORKLOAD_CONFCHG)
		handle_confchg(judge, receiver, report);
	else if (report->kind == WORKLOAD_RING)
		handle_ring(judge, receiver, report);
	else if (report->kind == WORKLOAD_DELIVER || report->kind == WORKLOAD_CORRUPT)
		group_streams_deliver(judge, receiver, report);
	else if (report->kind == WORKLOAD_GONE)
		stop_receiving(judge, receiver);
}

void group_views_node_down(const struct judge *judge, uint32_t node)
{
	struct workload_check_node *own = workload_node(judge, node);

	for (uint32_t slot = 0; slot < WORKLOAD_GROUP_SLOTS; slot++)
		stop_receiving(judge, &own->receivers[slot]);
	connections_node_down(judge, node);
}

/* ---- the end of the run ---- */

static void report_missing(const struct judge *judge, uint32_t node, const struct group_receiver *receiver,
			   uint32_t nodeid, uint32_t pid)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_PROCESS_GROUP, node))
		return;
	say(verdict.expected, "a process group has every process that has joined it on a member of the ring");
	say_process(verdict.came, judge_id(judge, node), receiver->pid);
	say(verdict.came, " does not see ");
	say_process(verdict.came, nodeid, pid);
	workload_report_violation(judge, &verdict);
}

static void check_final_view(const struct judge *judge, uint32_t node, struct group_receiver *receiver)
{
	judge_exercise(judge, RULE_PROCESS_GROUP);
	for (const struct view_member *member = receiver->members;
	     member < receiver->members + receiver->member_count; member++) {
		const struct process_past past = process_past(judge, member->nodeid, member->pid, receiver->group);

		if (!(ring_members(judge, node) & nodeid_bit(judge, member->nodeid)))
			report_ghost(judge, node, receiver, member, "on a node that is not a member of the ring");
		else if (!past.is_connected && (past.is_complete || past.has_ended) &&
			 (judge_node(judge, node)->ring.seq > past.ghost_until_seq ||
			  !process_is_waived(judge, node, member->nodeid, member->pid, receiver->group)))
			report_ghost(judge, node, receiver, member, "although its connection has ended");
	}
	for (uint32_t other = 0; other < judge->check->node_count; other++)
		for (uint32_t slot = 0; slot < WORKLOAD_GROUP_SLOTS; slot++) {
			const struct group_receiver *peer = &workload_node(judge, other)->receivers[slot];

			if (ring_members(judge, node) & node_bit(other) && peer->client &&
			    peer->group == receiver->group &&
			    !view_find(receiver, judge_id(judge, other), peer->pid) &&
			    !process_is_waived(judge, node, judge_id(judge, other), peer->pid, peer->group))
				report_missing(judge, node, receiver, judge_id(judge, other), peer->pid);
		}
}

void group_views_end(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		for (uint32_t slot = 0; slot < WORKLOAD_GROUP_SLOTS; slot++) {
			struct group_receiver *receiver = &workload_node(judge, node)->receivers[slot];
			const bool is_final = workload_node(judge, node)->is_audited && receiver->client;

			if (is_final) {
				check_final_view(judge, node, receiver);
				group_streams_end(judge, node, receiver);
			}
			segment_close(judge, receiver, is_final ? SEGMENT_AT_AUDIT : SEGMENT_CUT, receiver->ring);
		}
}
