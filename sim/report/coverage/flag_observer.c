/*
 * Each client's run is cut into intervals. An interval ends when the cluster has settled, or when the client calls
 * trackstart, trackstop or finalize. Then the changes at the client's node are compared with the notifications that
 * it got. An outcome counts if its situation occurred and the notifications are as documented, once the client's
 * queue is empty.
 *
 * A real daemon's queue is invisible: a notification is observed only when it is dispatched. So the interval of a
 * real client that dispatches manually stays open until it has dispatched everything.
 */
#include "sim/report/coverage/flag_observer.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/report/coverage/flag_behaviours.h"

#define FLAG_VALUES 8u
#define TRACKS(flags) (((flags) & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)) != 0)
#define WHEN(condition, outcome) ((condition) ? 1u << (outcome) : 0u)
_Static_assert(OUTCOME_COUNT <= 32, "outcomes fit a mask");

struct flag_interval {
	struct flag_node before;
	uint32_t expected_votes_before; /* 0: unknown */
	enum verb call;                 /* that began it: VERB_TRACKSTART, VERB_TRACKSTOP or VERB_NONE */
	uint32_t call_flags;
	uint64_t call_context;
	bool accepted; /* the call was a trackstart that returned OK */
	bool repeated; /* and the one before it had the same flags */

	uint32_t snapshot; /* how many of its two notifications have come */
	/* the notifications after the snapshot */
	uint32_t changes, nodelists, completed_rings;
	uint32_t quorums[2]; /* inquorate, quorate */
	uint32_t expected_votes;
	uint64_t ring_seq;
	bool awaits_quorum, wrong_context;
	uint32_t publishers_before; /* nodes with extra information */
	uint32_t extra_outcomes;    /* that its extra_info notifications show */
};

enum flag_subscription { SUBSCRIPTION_NONE, SUBSCRIPTION_STARTED, SUBSCRIPTION_STOPPED };

struct flag_client {
	enum flag_subscription subscription;
	uint32_t flags; /* of the last trackstart that returned OK */
	uint64_t context;
	bool resumed;  /* that trackstart followed a trackstop */
	bool in_call;  /* trackstart or trackstop has not returned */
	bool draining; /* its last dispatch leaves nothing in the queue */
	uint32_t dispatch_step;
	uint32_t queued;
	uint32_t pending[FLAG_VALUES]; /* outcomes, by flags, that wait for the queue to be dispatched */
	struct flag_interval interval;
};

struct flag_observer {
	const struct scenario *scenario;
	const struct world_view *view; /* of the current observation */
	struct flag_node *nodes;
	struct flag_client *clients;
	uint32_t *counts;
};

struct flag_observer *flag_observer_new(const struct scenario *scenario, uint32_t *counts)
{
	struct flag_observer *observer = allocate(1, sizeof *observer);

	observer->scenario = scenario;
	observer->nodes = allocate(scenario->node_count, sizeof *observer->nodes);
	observer->clients = allocate(scenario->client_count, sizeof *observer->clients);
	observer->counts = counts;
	return observer;
}

void flag_observer_free(struct flag_observer *observer)
{
	free(observer->nodes);
	free(observer->clients);
	free(observer);
}

const struct flag_node *flag_observer_nodes(const struct flag_observer *observer)
{
	return observer->nodes;
}

static const struct flag_node *node_of_client(const struct flag_observer *observer, uint32_t index)
{
	return &observer->nodes[observer->scenario->clients[index].node];
}

static bool has_callback(const struct flag_observer *observer, uint32_t index, enum vq_notification_kind kind)
{
	return (observer->scenario->clients[index].callbacks >> kind & 1) != 0;
}

/* 0 if the node cannot be asked. */
static uint32_t expected_votes_at(const struct flag_observer *observer, uint32_t index)
{
	const struct world_view *view = observer->view;
	struct vq_info info;

	if (view->getinfo(view->world, observer->scenario->clients[index].node, 0, &info) != VQ_OK)
		return 0;
	return info.node_expected_votes;
}

/* How many nodes have extra information, as the client's node knows. */
static uint32_t publishers_at(const struct flag_observer *observer, uint32_t index)
{
	const struct scenario *scenario = observer->scenario;
	const struct world_view *view = observer->view;
	struct vq_info info;
	uint32_t count = 0;

	for (uint32_t i = 0; scenario->version == VQ_VERSION_NEXT && i < scenario->node_count; i++)
		count += view->getinfo(view->world, scenario->clients[index].node, scenario->nodes[i].nodeid,
				       &info) == VQ_OK &&
			 info.flags & VQ_INFO_QDEVICE_HAS_EXTRA_INFO;
	return count;
}

/* ---- outcomes ---- */

static uint32_t extra_info_outcomes(const struct flag_observer *observer, uint32_t index)
{
	const struct flag_client *client = &observer->clients[index];
	const struct flag_interval *interval = &client->interval;

	if (client->subscription != SUBSCRIPTION_STARTED || !has_callback(observer, index, VQ_EXTRA_INFO))
		return 0;
	if (interval->extra_outcomes)
		return interval->extra_outcomes;
	return WHEN(interval->accepted && interval->publishers_before, OUTCOME_NO_EXTRA_SNAPSHOT) |
	       WHEN(publishers_at(observer, index) != interval->publishers_before, OUTCOME_NO_EXTRA);
}

static uint32_t trackstart_outcomes(const struct flag_observer *observer, uint32_t index)
{
	const struct flag_interval *interval = &observer->clients[index].interval;
	const struct flag_node *node = node_of_client(observer, index);
	uint32_t rings = node->rings - interval->before.rings;
	bool snapshot = interval->snapshot == 2 && interval->nodelists <= rings;
	bool would_notice = has_callback(observer, index, VQ_NODELIST) ||
			    (has_callback(observer, index, VQ_QUORUM) && !interval->changes);

	if (!interval->accepted)
		return 0;
	return WHEN(snapshot, OUTCOME_SNAPSHOT) | WHEN(snapshot && interval->call_context, OUTCOME_SNAPSHOT_CONTEXT) |
	       WHEN(snapshot && interval->repeated, OUTCOME_SECOND_SNAPSHOT) |
	       WHEN(would_notice && !interval->snapshot && interval->nodelists <= rings &&
			    (rings || !interval->changes),
		    OUTCOME_NO_SNAPSHOT);
}

static uint32_t tracking_outcomes(const struct flag_observer *observer, uint32_t index, uint32_t new_expected_votes)
{
	const struct flag_client *client = &observer->clients[index];
	const struct flag_interval *interval = &client->interval;
	const struct flag_node *node = node_of_client(observer, index), *before = &interval->before;
	uint32_t rings = node->rings - before->rings;
	bool membership =
		interval->completed_rings && interval->nodelists <= rings && interval->ring_seq == node->ring_seq;
	bool lost = node->became[0] != before->became[0] && interval->quorums[0];
	bool gained = node->became[1] != before->became[1] && interval->quorums[1];
	bool expected_votes = new_expected_votes && interval->expected_votes == new_expected_votes;
	bool any = membership || lost || gained || expected_votes;

	return WHEN(membership, OUTCOME_MEMBERSHIP) | WHEN(membership && node->joins != before->joins, OUTCOME_JOIN) |
	       WHEN(membership && node->leaves != before->leaves, OUTCOME_LEAVE) | WHEN(lost, OUTCOME_QUORUM_LOST) |
	       WHEN(gained, OUTCOME_QUORUM_GAINED) |
	       WHEN((lost || gained) && !rings && !interval->nodelists && has_callback(observer, index, VQ_NODELIST),
		    OUTCOME_QUORUM_ALONE) |
	       WHEN(expected_votes, OUTCOME_EXPECTED_VOTES) |
	       WHEN(any && client->context && !interval->wrong_context, OUTCOME_CHANGE_CONTEXT) |
	       WHEN(any && client->resumed, OUTCOME_RESUMED);
}

/* Silence counts only at a change that a tracker with the same callbacks would have been notified of. */
static uint32_t silent_outcomes(const struct flag_observer *observer, uint32_t index, uint32_t new_expected_votes)
{
	const struct flag_client *client = &observer->clients[index];
	const struct flag_node *node = node_of_client(observer, index), *before = &client->interval.before;
	bool has_quorum = has_callback(observer, index, VQ_QUORUM);
	bool flipped = node->became[0] != before->became[0] || node->became[1] != before->became[1];
	uint32_t outcomes =
		WHEN(node->rings != before->rings && (has_quorum || has_callback(observer, index, VQ_NODELIST)),
		     OUTCOME_NO_MEMBERSHIP) |
		WHEN(flipped && has_quorum, OUTCOME_NO_QUORUM) |
		WHEN(new_expected_votes && has_callback(observer, index, VQ_EXPECTED_VOTES),
		     OUTCOME_NO_EXPECTED_VOTES);

	if (client->interval.changes)
		return 0;
	return client->subscription == SUBSCRIPTION_STOPPED ? WHEN(outcomes, OUTCOME_STOPPED) : outcomes;
}

static bool is_pending(const struct flag_client *client, uint32_t flags, const struct flag_behaviour *behaviour)
{
	return behaviour->flags == flags && client->pending[flags] >> behaviour->outcome & 1;
}

static void credit_pending(struct flag_observer *observer, struct flag_client *client)
{
	for (uint32_t flags = 0; flags < FLAG_VALUES && !client->queued; flags++) {
		for (uint32_t i = 0; client->pending[flags] && i < FLAG_BEHAVIOUR_COUNT; i++)
			observer->counts[i] += is_pending(client, flags, &flag_behaviours[i]);
		for (uint32_t i = 0; client->pending[flags] && i < NEXT_BEHAVIOUR_COUNT; i++)
			observer->counts[FLAG_BEHAVIOUR_COUNT + i] += is_pending(client, flags, &next_behaviours[i]);
		client->pending[flags] = 0;
	}
}

/* ---- intervals ---- */

static void begin_interval(struct flag_observer *observer, uint32_t index)
{
	observer->clients[index].interval = (struct flag_interval){
		.before = *node_of_client(observer, index),
		.expected_votes_before = expected_votes_at(observer, index),
		.publishers_before = publishers_at(observer, index),
	};
}

static void end_interval(struct flag_observer *observer, uint32_t index)
{
	struct flag_client *client = &observer->clients[index];
	uint32_t before = client->interval.expected_votes_before, now = expected_votes_at(observer, index);
	uint32_t new_expected_votes = before && now != before ? now : 0;
	bool tracks = client->subscription == SUBSCRIPTION_STARTED && TRACKS(client->flags);

	client->pending[client->flags] |= trackstart_outcomes(observer, index) |
					  extra_info_outcomes(observer, index) |
					  (tracks ? tracking_outcomes(observer, index, new_expected_votes)
						  : silent_outcomes(observer, index, new_expected_votes));
	credit_pending(observer, client);
}

/* Has every notification of the changes so far been observed? */
static bool is_complete(const struct flag_observer *observer, uint32_t index, const struct observation *seen)
{
	const struct flag_client *client = &observer->clients[index];

	if (client->subscription == SUBSCRIPTION_NONE || client->in_call || node_of_client(observer, index)->in_sync)
		return false;
	if (!observer->scenario->daemons)
		return true;
	return seen->kind == OBSERVE_STEP_END && (!observer->scenario->clients[index].manual ||
						  (client->draining && client->dispatch_step == seen->step));
}

static void cut_if_complete(struct flag_observer *observer, uint32_t index, const struct observation *seen)
{
	if (!is_complete(observer, index, seen))
		return;
	end_interval(observer, index);
	begin_interval(observer, index);
}

/* ---- clients ---- */

static void observe_tracking_call(struct flag_observer *observer, const struct observation *seen)
{
	struct flag_client *client = &observer->clients[seen->client];

	if (is_complete(observer, seen->client, seen))
		end_interval(observer, seen->client);
	begin_interval(observer, seen->client);
	client->in_call = true;
	client->interval.call = seen->verb;
	if (seen->request) {
		client->interval.call_flags = seen->request->flags % FLAG_VALUES;
		client->interval.call_context = seen->request->context;
	}
}

static void accept_trackstart(struct flag_client *client)
{
	client->interval.accepted = true;
	client->interval.repeated =
		client->subscription == SUBSCRIPTION_STARTED && client->flags == client->interval.call_flags;
	client->resumed = client->subscription == SUBSCRIPTION_STOPPED;
	client->subscription = SUBSCRIPTION_STARTED;
	client->flags = client->interval.call_flags;
	client->context = client->interval.call_context;
}

static void observe_tracking_reply(struct flag_observer *observer, const struct observation *seen)
{
	struct flag_client *client = &observer->clients[seen->client];
	bool started = client->subscription == SUBSCRIPTION_STARTED, tracks = started && TRACKS(client->flags);
	bool is_start = seen->verb == VERB_TRACKSTART;

	if (!client->in_call)
		return;
	client->in_call = false;
	if (is_start && seen->number == VQ_OK)
		accept_trackstart(client);
	else if (is_start)
		client->pending[client->flags] |= WHEN(tracks && seen->number == VQ_ERR_EXIST, OUTCOME_START_REFUSED);
	else if (seen->number == VQ_OK && tracks)
		client->subscription = SUBSCRIPTION_STOPPED;
	else
		client->pending[client->flags] |=
			WHEN(started && seen->number == VQ_ERR_NOT_EXIST, OUTCOME_STOP_REFUSED);
	/* A change while the call was blocked may have come before or after the daemon served it. */
	if (node_of_client(observer, seen->client)->rings != client->interval.before.rings)
		begin_interval(observer, seen->client);
	credit_pending(observer, client);
}

/* A fault that a step injects into a call says nothing about the daemon. */
static void observe_fault(struct flag_client *client, const struct observation *seen)
{
	if (seen->verb == VERB_TRACKSTART || seen->verb == VERB_TRACKSTOP)
		client->in_call = false;
}

static void observe_client_reply(struct flag_observer *observer, const struct observation *seen)
{
	struct flag_client *client = &observer->clients[seen->client];
	bool new_handle = (seen->verb == VERB_INITIALIZE || seen->verb == VERB_FINALIZE) && seen->number == VQ_OK;

	if (new_handle || seen->number == VQ_ERR_LIBRARY) {
		*client = (struct flag_client){0};
	} else if (seen->verb == VERB_TRACKSTART || seen->verb == VERB_TRACKSTOP) {
		observe_tracking_reply(observer, seen);
	} else if (seen->verb == VERB_DISPATCH && !seen->automatic) {
		const struct step *step = &observer->scenario->steps[seen->step];

		client->dispatch_step = seen->step;
		client->draining = seen->number == VQ_OK && step->verb == VERB_DISPATCH &&
				   step->client == seen->client && step->dispatch_type == VQ_DISPATCH_ALL;
	}
}

static bool continues_snapshot(const struct flag_interval *interval, const struct vq_notification *notification)
{
	if (interval->call != VERB_TRACKSTART || interval->changes || notification->context != interval->call_context)
		return false;
	if (interval->snapshot == 0)
		return notification->kind == VQ_NODELIST && notification->ring.seq == interval->before.ring_seq;
	return interval->snapshot == 1 && notification->kind == VQ_QUORUM &&
	       (notification->quorate != 0) == interval->before.quorate;
}

static void observe_queued(struct flag_client *client, const struct vq_notification *notification)
{
	struct flag_interval *interval = &client->interval;

	if (notification->kind == VQ_EXTRA_INFO) {
		const bool is_set = vq_notification_extra_info(notification).size != 0;
		const bool is_snapshot = client->in_call && interval->call == VERB_TRACKSTART;

		interval->extra_outcomes |= WHEN(is_snapshot, OUTCOME_EXTRA_SNAPSHOT) |
					    WHEN(!is_snapshot, is_set ? OUTCOME_EXTRA_SET : OUTCOME_EXTRA_CLEARED);
		return;
	}
	if (continues_snapshot(interval, notification)) {
		interval->snapshot++;
		return;
	}
	interval->changes++;
	interval->wrong_context |= notification->context != client->context;
	if (notification->kind == VQ_NODELIST) {
		interval->nodelists++;
		interval->ring_seq = notification->ring.seq;
		interval->awaits_quorum = true;
	} else if (notification->kind == VQ_QUORUM) {
		interval->quorums[notification->quorate != 0]++;
		interval->completed_rings += interval->awaits_quorum;
		interval->awaits_quorum = false;
	} else {
		interval->expected_votes = notification->expected_votes;
	}
}

static void observe_client(struct flag_observer *observer, const struct observation *seen)
{
	struct flag_client *client = &observer->clients[seen->client];

	switch (seen->kind) {
	case OBSERVE_CALL:
		if (seen->verb == VERB_TRACKSTART || seen->verb == VERB_TRACKSTOP)
			observe_tracking_call(observer, seen);
		else if (seen->verb == VERB_FINALIZE)
			cut_if_complete(observer, seen->client, seen);
		break;
	case OBSERVE_FAULT:
		observe_fault(client, seen);
		break;
	case OBSERVE_REPLY:
		observe_client_reply(observer, seen);
		break;
	case OBSERVE_QUEUED:
		if (has_callback(observer, seen->client, seen->notification->kind)) {
			client->queued++;
			observe_queued(client, seen->notification);
		}
		break;
	case OBSERVE_CALLBACK:
		client->queued -= client->queued != 0;
		credit_pending(observer, client);
		break;
	case OBSERVE_CLIENT_DIED:
		*client = (struct flag_client){0};
		break;
	default:
		break;
	}
}

/* ---- nodes ---- */

static void observe_new_ring(struct flag_node *node, const struct observation *seen)
{
	node->rings++;
	node->joins += seen->count > node->members;
	node->leaves += seen->count < node->members;
	node->members = seen->count;
	node->ring_seq = seen->ring.seq;
	node->in_sync = true;
}

static void observe_quorate(struct flag_node *node, bool quorate)
{
	node->became[quorate] += quorate != node->quorate;
	node->quorate = quorate;
}

static void observe_node_down(struct flag_observer *observer, uint32_t node)
{
	observer->nodes[node] = (struct flag_node){0};
	for (uint32_t i = 0; i < observer->scenario->client_count; i++)
		if (observer->scenario->clients[i].node == node)
			observer->clients[i] = (struct flag_client){0};
}

/* libquorum has its own table, and a simulated quorum device is not a client that the user wrote. */
static bool is_counted(const struct scenario *scenario, uint32_t client)
{
	return client < scenario->client_count && scenario->clients[client].library != LIBRARY_QUORUM &&
	       !scenario->clients[client].qdevice;
}

void flag_observe(struct flag_observer *observer, const struct world_view *view, const struct observation *seen)
{
	observer->view = view;
	switch (seen->kind) {
	case OBSERVE_STEP_END:
		for (uint32_t i = 0; seen->number == 1 && i < observer->scenario->client_count; i++)
			cut_if_complete(observer, i, seen);
		break;
	case OBSERVE_RING:
		observe_new_ring(&observer->nodes[seen->node], seen);
		break;
	case OBSERVE_ACTIVATED:
		observer->nodes[seen->node].in_sync = false;
		break;
	case OBSERVE_PRIMARY:
		observe_quorate(&observer->nodes[seen->node], seen->number != 0);
		break;
	case OBSERVE_NODE_DOWN:
		observe_node_down(observer, seen->node);
		break;
	default:
		if (is_counted(observer->scenario, seen->client))
			observe_client(observer, seen);
	}
}
