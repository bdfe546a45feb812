/* The quorum service's requests and events (libquorum). Its state is in sim/world/quorum_service.c. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/services/services.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

enum quorum_request_id { GETQUORATE, TRACKSTART, TRACKSTOP, INITIALIZE, MODEL_INITIALIZE, REQUEST_COUNT };

enum quorum_event_id { QUORUM_MODEL_0 = 3, QUORUM_MODEL_1 = 6, NODELIST = 7 };

#define TYPE_VOTEQUORUM 1u /* provider type in the response to INITIALIZE */

/* ---- connection.state: its model, and its position among the node's trackers ---- */

static uint32_t model_of(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->state & 1u;
}

/* 0 if it is not tracking. */
static uint32_t track_order(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->state >> 1;
}

static void set_state(struct world *world, uint32_t connection, uint32_t model, uint32_t order)
{
	connection_of(world, connection)->state = order << 1 | model;
}

/* The newest tracker older than `order`, or NONE. */
static uint32_t tracker_before(const struct world *world, uint32_t node, uint32_t order)
{
	uint32_t found = NONE;

	for (uint32_t i = connection_next(world, SERVICE_QUORUM, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_QUORUM, node, i))
		if (track_order(world, i) && track_order(world, i) < order &&
		    (found == NONE || track_order(world, i) > track_order(world, found)))
			found = i;
	return found;
}

static void add_tracker(struct world *world, uint32_t connection)
{
	uint32_t newest = tracker_before(world, connection_of(world, connection)->node, NONE);

	set_state(world, connection, model_of(world, connection),
		  newest == NONE ? 1 : track_order(world, newest) + 1);
}

/* ---- events ---- */

static void send_event(struct world *world, uint32_t connection, uint32_t id, unsigned char *bytes, size_t size)
{
	wire_set_header(bytes, id, size, VQ_OK);
	connection_send_event(world, connection, bytes, size);
	free(bytes);
}

/* `at` must be aligned for uint32_t. */
static uint32_t *ids_at(unsigned char *bytes, size_t at)
{
	return (uint32_t *)(void *)(bytes + at);
}

static void send_quorum(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node, model = model_of(world, connection);
	const struct quorum_state *state = quorum_state_of(world, node);
	size_t count_at = model ? 48 : 40;
	unsigned char *bytes = allocate(count_at + 8 + 4 * world->node_count, 1);
	uint32_t count = quorum_list_ids(world, node, QUORUM_REPORTED, ids_at(bytes, count_at + 4));

	wire_set_u32(bytes, 24, state->primary);
	if (model)
		wire_set_u32(bytes, 32, state->reported_ring.nodeid);
	wire_set_u64(bytes, model ? 40 : 32, state->reported_ring.seq);
	wire_set_u32(bytes, count_at, count);
	send_event(world, connection, model ? QUORUM_MODEL_1 : QUORUM_MODEL_0, bytes, count_at + 8 + 4 * count);
}

/* `with_changes` adds the lists of joined and left nodes. */
static void send_nodelist(struct world *world, uint32_t connection, bool with_changes)
{
	static const enum quorum_list lists[] = {QUORUM_MEMBERS, QUORUM_JOINED, QUORUM_LEFT};
	uint32_t node = connection_of(world, connection)->node;
	const struct quorum_state *state = quorum_state_of(world, node);
	unsigned char *bytes = allocate(64 + 3 * 4 * world->node_count, 1);
	size_t at = 60;

	wire_set_u32(bytes, 24, state->ring.nodeid);
	wire_set_u64(bytes, 32, state->ring.seq);
	for (uint32_t i = 0; i < (with_changes ? 3 : 1); i++) {
		uint32_t count = quorum_list_ids(world, node, lists[i], ids_at(bytes, at));

		wire_set_u32(bytes, 40 + 8 * i, count);
		at += 4 * count;
	}
	send_event(world, connection, NODELIST, bytes, at + 4);
}

static void quorum_requests_sync(struct world *world, enum sync_news change, uint32_t node)
{
	if (change != SYNC_TURN)
		return;
	for (uint32_t i = tracker_before(world, node, NONE); i != NONE;
	     i = tracker_before(world, node, track_order(world, i)))
		if (model_of(world, i) == 1)
			send_nodelist(world, i, true);
}

static void quorum_requests_primary(struct world *world, uint32_t node, bool quorate)
{
	(void)quorate;
	for (uint32_t i = tracker_before(world, node, NONE); i != NONE;
	     i = tracker_before(world, node, track_order(world, i)))
		send_quorum(world, i);
}

/* ---- requests ---- */

static void start_tracking(struct world *world, uint32_t connection, uint32_t flags)
{
	int error = track_order(world, connection) ? VQ_ERR_EXIST : VQ_OK;

	if (flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) {
		if (model_of(world, connection) == 1)
			send_nodelist(world, connection, false);
		send_quorum(world, connection);
	}
	if (error == VQ_OK && flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY))
		add_tracker(world, connection);
	connection_respond_status(world, connection, TRACKSTART, error);
}

static void choose_model(struct world *world, uint32_t connection, uint32_t model)
{
	if (model <= 1)
		set_state(world, connection, model, track_order(world, connection));
	connection_respond_u32(world, connection, 5, model <= 1 ? VQ_OK : VQ_ERR_INVALID_PARAM,
			       model <= 1 ? TYPE_VOTEQUORUM : 0);
}

static void quorum_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	static const size_t sizes[REQUEST_COUNT] = {
		[GETQUORATE] = 16, [TRACKSTART] = 24, [TRACKSTOP] = 16, [INITIALIZE] = 16, [MODEL_INITIALIZE] = 24};
	uint32_t id = size >= WIRE_REQUEST_SIZE ? wire_u32(bytes, 0) : REQUEST_COUNT;

	if (id >= REQUEST_COUNT || size < sizes[id]) {
		connection_respond_status(world, connection, 0, VQ_ERR_INVALID_PARAM);
		return;
	}
	switch ((enum quorum_request_id)id) {
	case GETQUORATE:
		connection_respond_u32(world, connection, GETQUORATE, VQ_OK,
				       quorum_state_of(world, connection_of(world, connection)->node)->primary);
		break;
	case TRACKSTART:
		start_tracking(world, connection, wire_u32(bytes, 16));
		break;
	case TRACKSTOP:
		set_state(world, connection, model_of(world, connection), 0);
		connection_respond_status(world, connection, TRACKSTOP, VQ_OK);
		break;
	case INITIALIZE:
		connection_respond_u32(world, connection, 4, VQ_OK, TYPE_VOTEQUORUM);
		break;
	default:
		choose_model(world, connection, wire_u32(bytes, 16));
	}
}

const struct service_kind service_quorum = {
	.request_count = REQUEST_COUNT,
	.waits_for_sync = true,
	.request = quorum_request,
	.sync = quorum_requests_sync,
	.primary = quorum_requests_primary,
};
