/*
 * The rules of libquorum.c, for clients of a real daemon. Such a client reports a notification when it dispatches it:
 * before the monitor has reported the same change, or many rings later. So each callback is compared with the ring that
 * it names, and with the client's previous one.
 */
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"

/* 0: they are not known. Model 0 has only the sequence number, which another partition may use too. */
static uint64_t members_of_ring(const struct judge *judge, struct vq_ring_id ring)
{
	const struct real_checks *checks = real_checks(judge);
	const struct ring_transition *logged = &real_check_node(judge, judge->seen->node)->transition;

	if (ring.seq == logged->to.seq)
		return logged->to_members;
	for (uint32_t i = 0; i < checks->ring_count && i < RINGS_KEPT; i++)
		if (checks->rings[i].id.seq == ring.seq && checks->rings[i].members & node_bit(judge->seen->node) &&
		    (!ring.nodeid || checks->rings[i].id.nodeid == ring.nodeid))
			return checks->rings[i].members;
	return 0;
}

static uint64_t nodes_with(const struct judge *judge, uint32_t with, uint32_t without)
{
	const struct vq_notification *notification = judge->seen->notification;
	uint64_t nodes = 0;

	for (uint32_t i = 0; i < notification->count; i++)
		if (entry_is_listed(&notification->entries[i], with, without))
			nodes |= nodeid_bit(judge, notification->entries[i].nodeid);
	return nodes;
}

static void check_members(const struct judge *judge, enum rule_number rule)
{
	const struct observation *seen = judge->seen;
	const uint64_t members = members_of_ring(judge, seen->notification->ring);
	struct verdict verdict;

	if (!members)
		return;
	judge_exercise(judge, rule);
	if ((nodes_with(judge, 0, ENTRY_GONE) == members &&
	     (uint32_t)__builtin_popcountll(nodes_with(judge, 0, 0)) == seen->notification->count) ||
	    !judge_breach(judge, &verdict, rule, seen->node, seen->client))
		return;
	say(verdict.expected, "members ");
	say_set(verdict.expected, judge, &members);
	say_notification(verdict.came, judge, seen->client, seen->notification);
	judge_tell(judge, &verdict);
}

/* Only the log shows which nodes have left and joined again. An interrupted sync loses that. */
static bool lists_the_changes(const struct judge *judge, const struct libquorum_view *last)
{
	const struct ring_transition *logged = &real_check_node(judge, judge->seen->node)->transition;
	const uint64_t joined = nodes_with(judge, ENTRY_JOINED, 0), left = nodes_with(judge, ENTRY_LEFT, 0);
	const uint64_t members = nodes_with(judge, 0, ENTRY_GONE), stayed = last->members & ~left;
	const struct vq_ring_id ring = judge->seen->notification->ring;

	if (!last->ring.seq || ring_equal(last->ring, ring))
		return !(joined & ~members) && !(left & members & ~joined);
	if (logged->had_ended_sync && ring_equal(logged->from, last->ring) && ring_equal(logged->to, ring))
		return joined == logged->joined && left == logged->left;
	return !(left & ~last->members) && !(joined & stayed) && (stayed | joined) == members;
}

/* A snapshot may show a ring whose sync is then interrupted, and which the next list of changes skips. */
static void check_changes(const struct judge *judge, struct tracker_window *window)
{
	struct libquorum_view *last = &window->libquorum;
	const bool may_be_snapshot = last->awaits_snapshot && !nodes_with(judge, ENTRY_JOINED | ENTRY_LEFT, 0);
	const bool may_have_changed = window->saw_change || real_checks(judge)->clock.ordered_ns == NEVER_NS;

	if (last->awaits_snapshot && !may_be_snapshot && !may_have_changed)
		judge_say_notification(judge, RULE_LIBQUORUM_LISTS, judge->seen->node,
				       "a snapshot, with empty joined and left lists");
	else if (!may_be_snapshot && !window->is_incomplete && !last->may_have_gap && !lists_the_changes(judge, last))
		judge_say_notification(judge, RULE_LIBQUORUM_LISTS, judge->seen->node,
				       "the nodes that joined or left since the last nodelist");
	last->ring = may_be_snapshot && may_have_changed ? (struct vq_ring_id){0} : judge->seen->notification->ring;
	last->members = nodes_with(judge, 0, ENTRY_GONE);
}

void real_libquorum_observe(const struct judge *judge, struct tracker_window *window)
{
	const struct observation *seen = judge->seen;

	if (!window->is_open)
		return;
	if (seen->kind == OBSERVE_CALLBACK && seen->notification->kind == VQ_NODELIST) {
		check_members(judge, RULE_LIBQUORUM_LISTS);
		check_changes(judge, window);
	} else if (seen->kind == OBSERVE_CALLBACK) {
		check_members(judge, RULE_LIBQUORUM_QUORATE);
	} else if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART) {
		window->libquorum.awaits_snapshot |=
			(window->requested_flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) != 0;
		window->libquorum.may_have_gap |= !window->is_tracking;
	} else if (seen->kind == OBSERVE_REPLY && seen->verb == VERB_GETQUORATE && seen->number == VQ_OK &&
		   seen->time_ns > window->change_ns) {
		window->libquorum.queried = 1 + ((seen->reply->info.flags & VQ_INFO_QUORATE) != 0);
	}
}

void real_libquorum_check_query(const struct judge *judge, uint32_t client, struct tracker_window *window)
{
	const uint32_t node = judge->scenario->clients[client].node;
	const bool quorate = window->libquorum.queried == 2;

	judge_exercise(judge, RULE_LIBQUORUM_REPLY);
	window->libquorum.queried = 0;
	if (quorate != judge_node(judge, node)->quorate)
		judge_say(judge, RULE_LIBQUORUM_REPLY, node, client,
			  "getquorate returns votequorum's latest quorum state", quorate ? "quorate" : "not quorate");
}

void real_libquorum_drained(const struct judge *judge, uint32_t client, struct tracker_window *window)
{
	const uint32_t node = judge->scenario->clients[client].node;

	if (window->last_quorate && !window->saw_change &&
	    window->last_quorate != 1u + judge_node(judge, node)->quorate)
		judge_say_variant(judge, RULE_LIBQUORUM_QUORATE, 1, node, client,
				  "its snapshot has votequorum's latest quorum state", "it has the opposite");
	window->libquorum =
		(struct libquorum_view){.ring = judge_node(judge, node)->ring, .members = ring_members(judge, node)};
}
