/*
 * What the trackers of a real daemon receive. Their queues are invisible, so callbacks are counted by context, and the
 * counts are checked when the queue must be empty. The monitor, itself a tracker, shows what the node has notified.
 */
#include <string.h>

#include "sim/judge/real/exemptions.h"
#include "sim/judge/real/real_checks.h"
#include "sim/world/real/client_protocol.h"

static bool wants(const struct judge *judge, uint32_t client, enum vq_notification_kind kind)
{
	if (kind == VQ_NODELIST && is_of_libquorum(judge, client) && !judge->scenario->clients[client].model)
		return false;
	return judge->scenario->clients[client].callbacks & 1u << kind;
}

static struct context_tally *find_tally(struct tracker_window *window, uint64_t context)
{
	for (uint32_t i = 0; i < window->tally_count; i++)
		if (window->tallies[i].context == context)
			return &window->tallies[i];
	return NULL;
}

/* With too many contexts it returns the last tally, and the window is not checked. */
static struct context_tally *get_tally(struct tracker_window *window, uint64_t context)
{
	struct context_tally *tally = find_tally(window, context);

	if (tally)
		return tally;
	window->is_incomplete |= window->tally_count == TRACKER_CONTEXTS;
	window->tally_count += window->tally_count < TRACKER_CONTEXTS;
	tally = &window->tallies[window->tally_count - 1];
	*tally = (struct context_tally){.context = context};
	return tally;
}

/* ---- calls ---- */

static void check_reply(const struct judge *judge, enum rule_number rule, int due)
{
	const struct observation *seen = judge->seen;

	if (is_of_libquorum(judge, seen->client))
		rule = RULE_LIBQUORUM_REPLY;
	judge_exercise(judge, rule);
	if ((int)seen->number != due)
		judge_say_variant(judge, rule, variant_of_errors(due, (int)seen->number), seen->node, seen->client,
				  say_error(due), say_error((int)seen->number));
}

static void note_trackstart(const struct judge *judge, struct tracker_window *window)
{
	struct context_tally *tally = get_tally(window, window->requested_context);

	check_reply(judge, RULE_TRACKSTART_REPLY, window->is_tracking ? VQ_ERR_EXIST : VQ_OK);
	tally->snapshots += (window->requested_flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) != 0;
	window->is_drained = 0;
	if (window->is_tracking || !(window->requested_flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)))
		return;
	window->is_tracking = 1;
	tally->was_tracked = 1;
	window->context = window->requested_context;
}

static void check_handle(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->verb == VERB_DISPATCH && seen->context == HANDLE_DIFFERS_IN_CALLBACK)
		judge_say(judge, RULE_HANDLE, seen->node, seen->client, "dispatch passes its handle to each callback",
			  "a callback got another handle");
	if (seen->verb != VERB_FINALIZE || !seen->context)
		return;
	judge_exercise(judge, RULE_FINALIZE_CLOSES);
	if (seen->context == HANDLE_STAYS_CONNECTED)
		judge_say(judge, RULE_FINALIZE_CLOSES, seen->node, seen->client, "finalize closes the connection",
			  "its descriptor is still open: an earlier call may have kept a reference to the handle");
}

static void note_reply(const struct judge *judge, struct tracker_window *window)
{
	const struct observation *seen = judge->seen;
	const struct step *step = judge_step(judge, seen->step);
	bool is_answered = seen->number == VQ_OK || seen->number == VQ_ERR_EXIST || seen->number == VQ_ERR_NOT_EXIST;

	if (seen->verb == VERB_INITIALIZE && seen->number == VQ_OK) {
		/* a blocked dispatch may still deliver a notification of the previous connection */
		*window = (struct tracker_window){
			.is_open = 1, .is_incomplete = window->may_block, .may_block = window->may_block};
	} else if ((seen->verb == VERB_FINALIZE && seen->number == VQ_OK) || seen->number == VQ_ERR_LIBRARY) {
		window->is_open = 0;
	} else if (!window->is_open) {
		return;
	} else if (seen->verb == VERB_TRACKSTART && is_answered) {
		note_trackstart(judge, window);
	} else if (seen->verb == VERB_TRACKSTOP && is_answered) {
		check_reply(judge, RULE_TRACKSTOP_REPLY,
			    window->is_tracking || is_of_libquorum(judge, seen->client) ? VQ_OK : VQ_ERR_NOT_EXIST);
		window->is_tracking = 0;
	} else if (seen->verb == VERB_DISPATCH && seen->number == VQ_OK) {
		window->is_drained = step && step->verb == VERB_DISPATCH && step->client == seen->client &&
				     step->dispatch_type == VQ_DISPATCH_ALL && step->settle;
	}
}

static void note_call(const struct judge *judge, struct tracker_window *window)
{
	const struct observation *seen = judge->seen;
	const struct step *step = judge_step(judge, seen->step);

	if (seen->verb == VERB_DISPATCH && !seen->automatic && step && step->dispatch_type != VQ_DISPATCH_ALL) {
		window->may_block = 1;
		window->is_open &= judge->scenario->clients[seen->client].manual; /* else two threads dispatch */
	}
	if (seen->verb == VERB_TRACKSTOP) {
		/* The daemon may have handled the call before what the monitor has reported at the same time. */
		window->is_incomplete |=
			window->is_counted && window->saw_change && window->change_ns == seen->time_ns;
		window->is_counted = 0;
	}
	if (seen->verb != VERB_TRACKSTART || !seen->request)
		return;
	window->requested_context = is_of_libquorum(judge, seen->client) ? 0 : seen->request->context;
	window->requested_flags = seen->request->flags;
	(void)get_tally(window, window->requested_context); /* another thread may dispatch before the reply */
}

/* ---- callbacks ---- */

static void note_callback(const struct judge *judge, struct tracker_window *window)
{
	const struct observation *seen = judge->seen;
	const struct vq_notification *notification = seen->notification;
	struct context_tally *tally = find_tally(window, notification->context);
	enum rule_number rule = window->tally_count ? RULE_CONTEXT : RULE_I10;
	struct verdict verdict;

	if (!window->is_open)
		return;
	if (notification->kind == VQ_NODELIST)
		window->last_ring = notification->ring;
	if (notification->kind == VQ_QUORUM)
		window->last_quorate = 1 + (notification->quorate != 0);
	if (tally) {
		judge_exercise(judge, RULE_CONTEXT);
		tally->nodelists += notification->kind == VQ_NODELIST;
		tally->quorums += notification->kind == VQ_QUORUM;
		return;
	}
	if (!window->is_incomplete && judge_breach(judge, &verdict, rule, seen->node, seen->client)) {
		if (window->tally_count)
			say(verdict.expected, "context %llu", (unsigned long long)window->tallies[0].context);
		else
			say(verdict.expected, "no notification: the client is not tracking");
		say_notification(verdict.came, judge, seen->client, notification);
		judge_tell(judge, &verdict);
	}
	window->is_incomplete = 1;
}

/* The monitor has received a notification, or has lost its daemon. */
static void note_node_event(const struct judge *judge, struct tracker_window *window)
{
	enum observation_kind kind = judge->seen->kind;

	window->saw_change = 1;
	window->libquorum.queried = 0;
	window->change_ns = judge->seen->time_ns;
	window->is_drained = 0;
	if (kind == OBSERVE_NODE_DOWN || kind == OBSERVE_NODE_REFUSED)
		window->is_open = 0;
	if (!window->is_counted)
		return;
	get_tally(window, window->context)->rings += kind == OBSERVE_RING;
	get_tally(window, window->context)->syncs += kind == OBSERVE_ACTIVATED;
}

void tracker_rules_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	switch (seen->kind) {
	case OBSERVE_CALL:
		note_call(judge, tracker_window(judge, seen->client));
		break;
	case OBSERVE_REPLY:
		check_handle(judge);
		note_reply(judge, tracker_window(judge, seen->client));
		break;
	case OBSERVE_CALLBACK:
		note_callback(judge, tracker_window(judge, seen->client));
		break;
	case OBSERVE_CLIENT_DIED:
		*tracker_window(judge, seen->client) = (struct tracker_window){0};
		break;
	case OBSERVE_RING:
	case OBSERVE_ACTIVATED:
	case OBSERVE_PRIMARY:
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_DOWN:
	case OBSERVE_NODE_REFUSED:
		for (uint32_t i = 0; i < judge->check->client_count; i++)
			if (judge->scenario->clients[i].node == seen->node)
				note_node_event(judge, tracker_window(judge, i));
		break;
	default:
		break;
	}
	if (is_of_libquorum(judge, seen->client))
		real_libquorum_observe(judge, tracker_window(judge, seen->client));
}

/* ---- with an empty queue ---- */

/* `changes`: how many notifications of this kind the node has sent at least. */
static void check_count(const struct judge *judge, uint32_t client, const struct context_tally *tally,
			enum vq_notification_kind kind, uint32_t changes)
{
	uint32_t got = kind == VQ_NODELIST ? tally->nodelists : tally->quorums, due = tally->snapshots + changes;
	bool is_exact = !tally->was_tracked || !tracker_window(judge, client)->saw_change;
	enum rule_number rule = changes ? RULE_EVERY_TRACKER : RULE_SNAPSHOT;
	struct verdict verdict;

	if (!wants(judge, client, kind) || got == due || (got > due && !is_exact) ||
	    !judge_breach(judge, &verdict, rule, judge->scenario->clients[client].node, client))
		return;
	say(verdict.expected, "%s callbacks with context %llu: %u for snapshots, %u for changes",
	    kind == VQ_NODELIST ? "nodelist" : "quorum", (unsigned long long)tally->context, tally->snapshots,
	    changes);
	say(verdict.came, "%u in all", got);
	judge_tell(judge, &verdict);
}

static void check_latest(const struct judge *judge, uint32_t client, const struct tracker_window *window)
{
	uint32_t node = judge->scenario->clients[client].node;
	const struct seen_node *seen = judge_node(judge, node);

	if (!window->is_counted)
		return;
	if (window->last_ring.seq && !ring_equal(window->last_ring, seen->ring))
		judge_say(judge, RULE_EVERY_TRACKER, node, client, "its last nodelist callback has the node's ring",
			  "it has another ring");
	if (window->last_quorate && window->last_quorate != 1u + seen->quorate)
		judge_say(judge, RULE_EVERY_TRACKER, node, client,
			  "its last quorum callback has the node's quorum state", "it has the opposite");
}

static void check_window(const struct judge *judge, uint32_t client, struct tracker_window *window)
{
	const bool is_waived =
		subject_is_waived(judge, (struct check_subject){.check = CHECK_CALLBACK_COUNTS, .client = client});

	for (uint32_t i = 0; i < window->tally_count && !is_waived; i++) {
		const struct context_tally *tally = &window->tallies[i];

		if (tally->snapshots || !tally->was_tracked || !window->is_counted)
			judge_exercise(judge, RULE_SNAPSHOT);
		if (tally->rings)
			judge_exercise(judge, RULE_EVERY_TRACKER);
		check_count(judge, client, tally, VQ_NODELIST, tally->rings);
		check_count(judge, client, tally, VQ_QUORUM, tally->syncs);
	}
	check_latest(judge, client, window);
	if (is_of_libquorum(judge, client))
		real_libquorum_drained(judge, client, window);
	window->tally_count = window->last_quorate = 0;
	window->last_ring = (struct vq_ring_id){0};
	window->is_incomplete = window->saw_change = 0;
	window->is_counted = window->is_tracking;
	if (window->is_tracking)
		get_tally(window, window->context)->was_tracked = 1;
}

void tracker_rules_settled(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->check->client_count; i++) {
		const struct scenario_client *client = &judge->scenario->clients[i];
		struct tracker_window *window = tracker_window(judge, i);

		if (window->libquorum.queried && !check_is_waived(judge, CHECK_TRACKERS))
			real_libquorum_check_query(judge, i, window);
		if (window->is_open && real_check_node(judge, client->node)->reach &&
		    judge_client(judge, i)->asked.verb == VERB_NONE && (!client->manual || window->is_drained) &&
		    !check_is_waived(judge, CHECK_TRACKERS))
			check_window(judge, i, window);
	}
}
