/* The workload's trackers get what their flags promise. The node's monitor and log show what has happened. */
#include "sim/judge/real/workload/workload_checks.h"

static struct workload_tracker_state *tracker_of(const struct judge *judge, const struct workload_report *report)
{
	return &workload_node(judge, judge->seen->node)->trackers[report->slot % TRACKER_COUNT];
}

/* Starts the verdict "the libquorum tracker on node N", for the caller to complete. */
static bool tracker_violation(const struct judge *judge, struct verdict *verdict,
			      const struct workload_report *report, const char *expected)
{
	if (workload_node(judge, judge->seen->node)->is_stopping ||
	    !workload_violation(judge, verdict, RULE_TRACKING, judge->seen->node))
		return false;
	say_text(verdict->expected, expected);
	say(verdict->came, "the %s tracker on node " NODE_ID " ",
	    report->slot == TRACKER_VOTEQUORUM ? "libvotequorum" : "libquorum", judge_id(judge, judge->seen->node));
	return true;
}

static void report_tracker(const struct judge *judge, const struct workload_report *report, const char *expected,
			   const char *got)
{
	struct verdict verdict;

	if (!tracker_violation(judge, &verdict, report, expected))
		return;
	say_text(verdict.came, got);
	workload_report_violation(judge, &verdict);
}

static uint64_t logged_seq(const struct judge *judge)
{
	const struct logged_ring *ring = ring_history_at(judge, judge->seen->node, 0);

	return ring ? ring->id.seq : 0;
}

/* ---- callbacks ---- */

/* Of the rings before this one. */
static void check_none_missed(const struct judge *judge, const struct workload_report *report, uint64_t seq)
{
	const struct workload_tracker_state *tracker = tracker_of(judge, report);
	const struct logged_ring *ring;
	struct verdict verdict;

	for (uint32_t age = 0; tracker->is_tracking && (ring = ring_history_at(judge, judge->seen->node, age));
	     age++) {
		if (ring->id.seq <= tracker->notified_seq)
			return;
		if (ring->id.seq >= seq || !ring->is_activated ||
		    !tracker_violation(judge, &verdict, report,
				       "a tracker of changes gets a quorum callback for each ring whose sync ends"))
			continue;
		say(verdict.came, "got none for ");
		say_ring_id(verdict.came, ring->id);
		workload_report_violation(judge, &verdict);
	}
}

static void check_members(const struct judge *judge, const struct workload_report *report)
{
	const uint32_t node = judge->seen->node;
	const uint64_t members = listed_nodes(judge, &report->members);
	struct verdict verdict;

	if (!report->ring_seq || report->ring_seq != judge_node(judge, node)->ring.seq ||
	    members == ring_members(judge, node) ||
	    !tracker_violation(judge, &verdict, report, "a callback lists the members of its ring"))
		return;
	say(verdict.came, "got ");
	say_set(verdict.came, judge, &members);
	say(verdict.came, " instead of ");
	say_set(verdict.came, judge, judge_ring(judge, node));
	workload_report_violation(judge, &verdict);
}

/* The members that were on the tracker's previous ring, and did not come along from it. */
static uint64_t returned_nodes(const struct judge *judge, const struct workload_tracker_state *tracker,
			       struct vq_ring_id ring, uint64_t members)
{
	const uint32_t node = judge->seen->node;
	uint64_t returned = 0;

	if (!ring_history_is_direct(judge, node, tracker->ring, ring))
		return 0;
	for (uint32_t other = 0; other < judge->check->node_count; other++)
		if (members & tracker->members & node_bit(other) &&
		    ring_history_compare(judge, node, other, tracker->ring, ring) == PATH_APART)
			returned |= node_bit(other);
	return returned;
}

static void check_joined_and_left(const struct judge *judge, const struct workload_report *report)
{
	const struct workload_tracker_state *tracker = tracker_of(judge, report);
	const uint64_t members = listed_nodes(judge, &report->members);
	const uint64_t joined = listed_nodes(judge, &report->joined), left = listed_nodes(judge, &report->left);
	const uint64_t stayed = tracker->members & ~left;
	struct verdict verdict;

	if (!(left & ~tracker->members) && !(joined & stayed) && (stayed | joined) == members &&
	    !(returned_nodes(judge, tracker, reported_ring(report), members) & stayed))
		return;
	if (!tracker_violation(
		    judge, &verdict, report,
		    "the left and joined lists lead from the previous members to the new ones, and a node that "
		    "was away meanwhile is in both"))
		return;
	say(verdict.came, "had the members ");
	say_set(verdict.came, judge, &tracker->members);
	say(verdict.came, ", and then got left: ");
	say_set(verdict.came, judge, &left);
	say(verdict.came, "; joined: ");
	say_set(verdict.came, judge, &joined);
	say(verdict.came, "; members: ");
	say_set(verdict.came, judge, &members);
	workload_report_violation(judge, &verdict);
}

/* A snapshot during a sync has the new members, but the lists of the next nodelist start from older ones. */
static void handle_nodelist(const struct judge *judge, const struct workload_report *report)
{
	struct workload_tracker_state *tracker = tracker_of(judge, report);
	const struct logged_ring *last = ring_history_at(judge, judge->seen->node, 0);
	const bool is_settled = last && last->is_activated && last->id.seq == report->ring_seq &&
				workload_node(judge, judge->seen->node)->change_ns < tracker->trackstart_ns;

	if (report->slot == TRACKER_QUORUM_V1 && !tracker->flags && tracker->ring.seq)
		check_joined_and_left(judge, report);
	tracker->members = listed_nodes(judge, &report->members);
	tracker->ring = !tracker->flags || is_settled ? reported_ring(report) : (struct vq_ring_id){0};
	tracker->nodelist_seq = report->ring_seq;
}

/* votequorum's quorum callback has no ring id: the nodelist before it does. */
static void handle_quorum(const struct judge *judge, const struct workload_report *report)
{
	struct workload_tracker_state *tracker = tracker_of(judge, report);
	const uint64_t seq = report->slot == TRACKER_VOTEQUORUM ? tracker->nodelist_seq : report->ring_seq;

	check_none_missed(judge, report, seq);
	if (seq > tracker->notified_seq)
		tracker->notified_seq = seq;
	tracker->snapshots++;
	tracker->has_quorate = 1;
	tracker->quorate = report->flags != 0;
}

static void handle_callback(const struct judge *judge, const struct workload_report *report)
{
	if (!tracker_of(judge, report)->is_tracking && !tracker_of(judge, report)->flags)
		report_tracker(judge, report, "a connection that does not track changes gets no callback", "got one");
	check_members(judge, report);
	if (report->kind == WORKLOAD_NODELIST)
		handle_nodelist(judge, report);
	else
		handle_quorum(judge, report);
}

/* ---- calls ---- */

static void handle_tracked(const struct judge *judge, const struct workload_report *report)
{
	struct workload_tracker_state *tracker = tracker_of(judge, report);
	const bool was_quiet = workload_node(judge, judge->seen->node)->change_ns < tracker->trackstart_ns &&
			       !ring_history_may_be_in_sync(judge, judge->seen->node);

	if (tracker->flags & (TRACKS_CURRENT | TRACKS_CHANGES) && !tracker->snapshots)
		report_tracker(judge, report,
			       "CS_TRACK_CURRENT and CS_TRACK_CHANGES deliver the current state at once",
			       "got no quorum callback");
	if (tracker->flags == TRACKS_CHANGES_ONLY && tracker->snapshots && was_quiet && !tracker->is_tracking)
		report_tracker(judge, report, "CS_TRACK_CHANGES_ONLY does not deliver the current state",
			       "got a quorum callback without a change");
	if (!tracker->is_tracking) {
		tracker->is_tracking = (tracker->flags & (TRACKS_CHANGES | TRACKS_CHANGES_ONLY)) != 0;
		tracker->notified_seq = logged_seq(judge);
	}
	tracker->flags = 0;
	if (!tracker->is_tracking)
		*tracker = (struct workload_tracker_state){0};
}

static void check_final_state(const struct judge *judge, const struct workload_report *report)
{
	const struct workload_tracker_state *tracker = tracker_of(judge, report);
	const struct seen_node *node = judge_node(judge, judge->seen->node);

	/* A query that has waited for a sync returns before the callbacks of that sync are dispatched. */
	if (!node->up || node->in_sync || ring_history_may_be_in_sync(judge, judge->seen->node) ||
	    judge->seen->time_ns <= workload_node(judge, judge->seen->node)->change_ns + REPORT_LAG_NS)
		return;
	check_none_missed(judge, report, UINT64_MAX);
	if (tracker->has_quorate && tracker->quorate != (report->flags != 0))
		report_tracker(judge, report, "the last quorum callback has the state that a query returns",
			       "has another");
	if (node->quorate != (report->flags != 0))
		report_tracker(judge, report, "all clients of a node agree on whether it is quorate",
			       "gets another answer than the node's monitor");
}

void workload_trackers_report(const struct judge *judge, const struct workload_report *report)
{
	struct workload_tracker_state *tracker = tracker_of(judge, report);

	judge_exercise(judge, RULE_TRACKING);
	switch (report->kind) {
	case WORKLOAD_TRACKSTART:
		tracker->flags = report->flags;
		tracker->snapshots = 0;
		tracker->trackstart_ns = judge->seen->time_ns;
		break;
	case WORKLOAD_TRACKED:
		handle_tracked(judge, report);
		break;
	case WORKLOAD_UNTRACKED:
		check_none_missed(judge, report, logged_seq(judge));
		*tracker = (struct workload_tracker_state){0};
		break;
	case WORKLOAD_QUORATE:
		check_final_state(judge, report);
		break;
	default:
		handle_callback(judge, report);
	}
}
