/* The scenario's libquorum clients: the quorum service's replies and notifications. A real core has its own. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/core_ops.h"
#include "sim/world/quorum_service.h"

static const struct scenario_client *scenario_client(const struct world *world, uint32_t client)
{
	return &world->scenario->clients[client];
}

/* ---- trackers of a node, the newest first ---- */

/* The newest tracker whose track_order is below `order`, or NONE. */
static uint32_t tracker_before(const struct world *world, uint32_t node, uint32_t order)
{
	const struct quorum_client *clients = quorum_client_of(world, 0); /* programs may have thousands */
	uint32_t found = NONE, last = 0;

	for (uint32_t i = 0; i < world->client_count; i++) {
		uint32_t other = clients[i].track_order;

		if (other <= last || other >= order || scenario_client(world, i)->node != node)
			continue;
		found = i;
		last = other;
	}
	return found;
}

/* ---- notifications ---- */

struct vq_notification quorum_notification(const struct world *world, uint32_t node, uint32_t model)
{
	const struct quorum_state *state = quorum_state_of(world, node);
	struct vq_entry *entries = allocate(world->node_count, sizeof *entries);
	struct vq_notification quorum = {
		.kind = VQ_QUORUM, .ring = state->reported_ring, .quorate = state->primary, .entries = entries};

	if (model == 0)
		quorum.ring.nodeid = 0;
	for (uint32_t other = 0; other < world->node_count; other++)
		if (quorum_lists(world, node, QUORUM_REPORTED, other))
			entries[quorum.count++] =
				(struct vq_entry){world->scenario->nodes[other].nodeid, VQ_STATE_MEMBER};
	return quorum;
}

static uint32_t change_flags(const struct world *world, uint32_t node, uint32_t other)
{
	bool left = quorum_lists(world, node, QUORUM_LEFT, other);

	return (quorum_lists(world, node, QUORUM_JOINED, other) ? ENTRY_JOINED : 0u) | (left ? ENTRY_LEFT : 0u) |
	       (left && !quorum_lists(world, node, QUORUM_MEMBERS, other) ? ENTRY_GONE : 0u);
}

struct vq_notification quorum_nodelist(const struct world *world, uint32_t node, bool with_changes)
{
	struct vq_entry *entries = allocate(world->node_count, sizeof *entries);
	struct vq_notification list = {
		.kind = VQ_NODELIST, .ring = quorum_state_of(world, node)->ring, .entries = entries};

	for (uint32_t other = 0; other < world->node_count; other++) {
		uint32_t flags = with_changes ? change_flags(world, node, other) : 0;

		if (flags & ENTRY_GONE || quorum_lists(world, node, QUORUM_MEMBERS, other))
			entries[list.count++] = (struct vq_entry){world->scenario->nodes[other].nodeid, flags};
	}
	return list;
}

static void notify_client(struct world *world, uint32_t client, struct vq_notification notification)
{
	application_notify(world, scenario_client(world, client)->node, client_of(world, client)->connection,
			   &notification);
	free((void *)(uintptr_t)notification.entries);
}

static void notify_quorum(struct world *world, uint32_t client)
{
	const struct scenario_client *tracker = scenario_client(world, client);

	notify_client(world, client, quorum_notification(world, tracker->node, tracker->model));
}

static void notify_nodelist(struct world *world, uint32_t client, bool with_changes)
{
	notify_client(world, client, quorum_nodelist(world, scenario_client(world, client)->node, with_changes));
}

static void hold_quorum_clients(struct world *world, uint32_t node, bool held)
{
	struct quorum_client *clients = quorum_client_of(world, 0);

	for (uint32_t i = 0; i < world->client_count; i++) {
		struct quorum_client *client = &clients[i];

		if (!client->is_open || scenario_client(world, i)->node != node || client->held == held)
			continue;
		client->held = held;
		if (!held && client_of(world, i)->waiting_step)
			application_rouse(world, i);
	}
}

void quorum_clients_sync(struct world *world, enum sync_news phase, uint32_t node)
{
	if (phase != SYNC_TURN) {
		hold_quorum_clients(world, node, phase == SYNC_BEGINS);
		return;
	}
	for (uint32_t i = tracker_before(world, node, NONE); i != NONE;
	     i = tracker_before(world, node, quorum_client_of(world, i)->track_order))
		if (scenario_client(world, i)->model == 1)
			notify_nodelist(world, i, true);
}

void quorum_clients_primary(struct world *world, uint32_t node)
{
	for (uint32_t i = tracker_before(world, node, NONE); i != NONE;
	     i = tracker_before(world, node, quorum_client_of(world, i)->track_order))
		notify_quorum(world, i);
}

/* ---- requests ---- */

#define CONNECTION_OF(world, client) \
	&(struct core_here){world, scenario_client(world, client)->node}, client_of(world, client)->connection

void quorum_client_open(struct world *world, uint32_t client)
{
	*quorum_client_of(world, client) = (struct quorum_client){.is_open = 1};
	if (world->core_ops->quorum_open)
		world->core_ops->quorum_open(CONNECTION_OF(world, client), scenario_client(world, client)->model);
}

void quorum_client_close(struct world *world, uint32_t client)
{
	*quorum_client_of(world, client) = (struct quorum_client){0};
	if (world->core_ops->quorum_close)
		world->core_ops->quorum_close(CONNECTION_OF(world, client));
}

static int start_tracking(struct world *world, uint32_t client, uint32_t flags)
{
	struct quorum_client *tracker = quorum_client_of(world, client);
	uint32_t newest;

	if (flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) {
		if (scenario_client(world, client)->model == 1)
			notify_nodelist(world, client, false);
		notify_quorum(world, client);
	}
	if (tracker->track_order)
		return VQ_ERR_EXIST;
	if (!(flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)))
		return VQ_OK;
	newest = tracker_before(world, scenario_client(world, client)->node, NONE);
	tracker->track_order = newest == NONE ? 1 : quorum_client_of(world, newest)->track_order + 1;
	return VQ_OK;
}

void quorum_client_request(struct world *world, uint32_t client, const struct vq_request *request,
			   struct vq_reply *reply)
{
	reply->error = VQ_OK;
	if (world->core_ops->quorum_request)
		world->core_ops->quorum_request(CONNECTION_OF(world, client), request, reply);
	else if (request->op == VQ_OP_TRACKSTART)
		reply->error = start_tracking(world, client, request->flags);
	else if (request->op == VQ_OP_TRACKSTOP)
		quorum_client_of(world, client)->track_order = 0;
	else if (quorum_state_of(world, scenario_client(world, client)->node)->primary)
		reply->info.flags = VQ_INFO_QUORATE;
}
