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

	EACH_CONNECTION(i, world, SERVICE_QUORUM, node)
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

/* Frees the bytes and the notification's entries. */
static void send_event(struct world *world, uint32_t connection, struct vq_notification notification,
		       unsigned char *bytes)
{
	struct observation observation = {
		.kind = OBSERVE_QUEUED, .notification = &notification, .model = model_of(world, connection)};

	connection_observe(world, connection, observation);
	connection_send_event(world, connection, bytes, wire_u32(bytes, 8));
	observation.kind = OBSERVE_CALLBACK;
	connection_observe(world, connection, observation);
	free((void *)(uintptr_t)notification.entries);
	free(bytes);
}

/* Writes the ids of the entries that entry_is_listed() selects, and their number. Returns the offset after them. */
static size_t write_ids(unsigned char *bytes, size_t count_at, size_t at, const struct vq_notification *notification,
			uint32_t with, uint32_t without)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < notification->count; i++)
		if (entry_is_listed(&notification->entries[i], with, without))
			wire_set_u32(bytes, at + sizeof(uint32_t) * count++, notification->entries[i].nodeid);
	wire_set_u32(bytes, count_at, count);
	return at + sizeof(uint32_t) * count;
}

static void send_quorum(struct world *world, uint32_t connection)
{
	const uint32_t model = model_of(world, connection);
	const struct vq_notification quorum =
		quorum_notification(world, connection_of(world, connection)->node, model);
	const size_t count_at = model ? 48 : 40;
	unsigned char *bytes = allocate(count_at + 8 + 4 * quorum.count, 1);

	wire_set_header(bytes, model ? QUORUM_MODEL_1 : QUORUM_MODEL_0,
			write_ids(bytes, count_at, count_at + 4, &quorum, 0, 0) + 4, VQ_OK);
	wire_set_u32(bytes, 24, quorum.quorate);
	if (model)
		wire_set_u32(bytes, 32, quorum.ring.nodeid);
	wire_set_u64(bytes, model ? 40 : 32, quorum.ring.seq);
	send_event(world, connection, quorum, bytes);
}

/* `with_changes` adds the lists of joined and left nodes. */
static void send_nodelist(struct world *world, uint32_t connection, bool with_changes)
{
	const struct vq_notification list =
		quorum_nodelist(world, connection_of(world, connection)->node, with_changes);
	unsigned char *bytes = allocate(64 + 3 * 4 * list.count, 1);
	size_t at = write_ids(bytes, 40, 60, &list, 0, ENTRY_GONE);

	at = write_ids(bytes, 48, at, &list, ENTRY_JOINED, 0);
	at = write_ids(bytes, 56, at, &list, ENTRY_LEFT, 0);
	wire_set_header(bytes, NODELIST, at + 4, VQ_OK);
	wire_set_u32(bytes, 24, list.ring.nodeid);
	wire_set_u64(bytes, 32, list.ring.seq);
	send_event(world, connection, list, bytes);
}

/* Gives `state` to the entries of a list of ids, and `if_new` too to those that it adds. Returns the offset after it. */
static size_t read_ids(const unsigned char *bytes, size_t count_at, size_t at, struct vq_notification *event,
		       uint32_t state, uint32_t if_new)
{
	struct vq_entry *entries = (struct vq_entry *)(uintptr_t)event->entries;

	for (uint32_t i = 0; i < wire_count(bytes, count_at, DECODED_ENTRIES_MAX); i++, at += sizeof(uint32_t)) {
		uint32_t k = 0;

		while (k < event->count && entries[k].nodeid != wire_u32(bytes, at))
			k++;
		if (k < event->count)
			entries[k].state |= state;
		else if (k < DECODED_ENTRIES_MAX)
			entries[event->count++] = (struct vq_entry){wire_u32(bytes, at), state | if_new};
	}
	return at;
}

struct vq_notification quorum_decode_event(const unsigned char *bytes, struct vq_entry *entries, uint32_t *model)
{
	const uint32_t id = wire_u32(bytes, 0);
	struct vq_notification event = {.entries = entries};

	*model = id != QUORUM_MODEL_0;
	if (id == NODELIST) {
		size_t at = read_ids(bytes, 40, 60, &event, 0, 0);

		at = read_ids(bytes, 48, at, &event, ENTRY_JOINED, 0);
		(void)read_ids(bytes, 56, at, &event, ENTRY_LEFT, ENTRY_GONE);
		event.kind = VQ_NODELIST;
		event.ring = (struct vq_ring_id){.nodeid = wire_u32(bytes, 24), .seq = wire_u64(bytes, 32)};
	} else if (id == QUORUM_MODEL_0 || id == QUORUM_MODEL_1) {
		(void)read_ids(bytes, *model ? 48 : 40, *model ? 52 : 44, &event, VQ_STATE_MEMBER, 0);
		event.kind = VQ_QUORUM;
		event.quorate = wire_u32(bytes, 24) != 0;
		event.ring = (struct vq_ring_id){.nodeid = *model ? wire_u32(bytes, 32) : 0,
						 .seq = wire_u64(bytes, *model ? 40 : 32)};
	}
	return event;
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

static void quorum_requests_primary(struct world *world, uint32_t node, bool)
{
	for (uint32_t i = tracker_before(world, node, NONE); i != NONE;
	     i = tracker_before(world, node, track_order(world, i)))
		send_quorum(world, i);
}

/* ---- requests ---- */

static int start_tracking(struct world *world, uint32_t connection, uint32_t flags)
{
	int error = track_order(world, connection) ? VQ_ERR_EXIST : VQ_OK;

	if (flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) {
		if (model_of(world, connection) == 1)
			send_nodelist(world, connection, false);
		send_quorum(world, connection);
	}
	if (error == VQ_OK && flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY))
		add_tracker(world, connection);
	return error;
}

static void serve_call(struct world *world, uint32_t connection, enum quorum_request_id id, uint32_t flags)
{
	const enum verb verb = id == GETQUORATE   ? VERB_GETQUORATE
			       : id == TRACKSTART ? VERB_TRACKSTART
						  : VERB_TRACKSTOP;
	const uint32_t quorate = quorum_state_of(world, connection_of(world, connection)->node)->primary;
	struct vq_reply reply = {.error = VQ_OK, .info.flags = quorate ? VQ_INFO_QUORATE : 0};
	int injected;

	connection_observe_call(world, connection, verb,
				id == TRACKSTART ? &(struct vq_request){.op = VQ_OP_TRACKSTART, .flags = flags}
						 : NULL);
	injected = injected_error_of_request(world, connection, verb);
	if (injected)
		reply.error = injected;
	else if (id == TRACKSTART)
		reply.error = start_tracking(world, connection, flags);
	else if (id == TRACKSTOP)
		set_state(world, connection, model_of(world, connection), 0);
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_REPLY,
						.verb = verb,
						.number = (uint64_t)reply.error,
						.reply = id == GETQUORATE ? &reply : NULL,
						.model = model_of(world, connection)});
	if (id == GETQUORATE)
		connection_respond_u32(world, connection, id, reply.error, injected ? 0 : quorate);
	else
		connection_respond_status(world, connection, id, reply.error);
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
	if (id == INITIALIZE)
		connection_respond_u32(world, connection, 4, VQ_OK, TYPE_VOTEQUORUM);
	else if (id == MODEL_INITIALIZE)
		choose_model(world, connection, wire_u32(bytes, 16));
	else
		serve_call(world, connection, (enum quorum_request_id)id, wire_u32(bytes, 16));
}

const struct service_kind service_quorum = {
	.request_count = REQUEST_COUNT,
	.waits_for_sync = true,
	.request = quorum_request,
	.sync = quorum_requests_sync,
	.primary = quorum_requests_primary,
};
