/* The votequorum service's requests and events (libvotequorum). */
#include <errno.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/services.h"
#include "sim/world/services/wire.h"

enum { /* response and event ids */
       RESPONSE_STATUS = 0,
       RESPONSE_INFO = 1,
       EVENT_QUORUM = 3,
       EVENT_EXPECTED_VOTES = 4,
       EVENT_NODELIST = 5,
       RESPONSE_EXTRA_INFO = 6,
       EVENT_EXTRA_INFO = 7,
};

#define REQUESTS 12          /* ids are enum vq_op - 1 */
#define INFO_BYTES 320u      /* size of the getinfo response */
#define INFO_USED_BYTES 291u /* struct vq_info without its padding */
#define QUORUM_BYTES 48u     /* event sizes, without their lists */
#define NODELIST_BYTES 56u
#define EXPECTED_BYTES 40u
#define EXTRA_EVENT_BYTES 48u
#define EXTRA_RESPONSE_BYTES 32u

static enum verb verb_of(uint32_t op)
{
	return (enum verb)(VERB_GETINFO + op - VQ_OP_GETINFO);
}

/* ---- connections ---- */

static int votequorum_open(struct world *world, uint32_t number)
{
	const struct connection *connection = connection_of(world, number);

	if (connection->client == NONE)
		return ENOSPC;
	core_open(world, connection->node, client_of(world, connection->client)->connection);
	return 0;
}

static void votequorum_close(struct world *world, uint32_t number)
{
	const struct connection *connection = connection_of(world, number);

	core_close(world, connection->node, client_of(world, connection->client)->connection);
}

/* ---- requests ---- */

/* The bytes after the name's NUL are uninitialized client memory. */
static void read_name(const unsigned char *bytes, size_t at, char name[VQ_NAME_MAX])
{
	memcpy(name, bytes + at, strnlen((const char *)bytes + at, VQ_NAME_MAX - 1));
}

void votequorum_decode_request(const unsigned char *bytes, struct vq_request *request)
{
	request->op = wire_u32(bytes, 0) + 1;
	switch (request->op) {
	case VQ_OP_GETINFO:
		request->nodeid = wire_u32(bytes, 16);
		return;
	case VQ_OP_SETEXPECTED:
		request->votes = wire_u32(bytes, 16);
		return;
	case VQ_OP_SETVOTES:
		request->votes = wire_u32(bytes, 16);
		request->nodeid = wire_u32(bytes, 20);
		return;
	case VQ_OP_TRACKSTART:
		request->context = wire_u64(bytes, 16);
		request->flags = wire_u32(bytes, 24);
		return;
	case VQ_OP_TRACKSTOP:
		return;
	default:
		read_name(bytes, 16, request->name);
	}
	if (request->op == VQ_OP_QDEVICE_UPDATE) {
		read_name(bytes, 271, request->new_name);
	} else if (request->op == VQ_OP_QDEVICE_POLL) {
		request->cast_vote = wire_u32(bytes, 272);
		request->ring.nodeid = wire_u32(bytes, 280);
		request->ring.seq = wire_u64(bytes, 288);
	} else if (request->op == VQ_OP_QDEVICE_MASTER_WINS) {
		request->allow = wire_u32(bytes, 272);
	}
}

void votequorum_decode_info(const unsigned char *bytes, struct vq_info *info)
{
	const size_t name_at = offsetof(struct vq_info, qdevice_name);

	memcpy(info, bytes + WIRE_RESPONSE_SIZE, name_at);
	read_name(bytes, WIRE_RESPONSE_SIZE + name_at, info->qdevice_name);
}

static void respond(struct world *world, uint32_t connection, enum verb verb, const struct vq_reply *reply)
{
	unsigned char bytes[INFO_BYTES] = {0};

	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_REPLY,
						.verb = verb,
						.number = (uint64_t)reply->error,
						.reply = verb == VERB_GETINFO ? reply : NULL});
	if (verb != VERB_GETINFO) {
		connection_respond_status(world, connection, RESPONSE_STATUS, reply->error);
		return;
	}
	wire_set_header(bytes, RESPONSE_INFO, sizeof bytes, reply->error);
	memcpy(bytes + WIRE_RESPONSE_SIZE, &reply->info, INFO_USED_BYTES);
	connection_respond(world, connection, bytes, sizeof bytes);
}

static void respond_extra_info(struct world *world, uint32_t connection, int error, struct vq_extra_info info)
{
	unsigned char bytes[EXTRA_RESPONSE_BYTES + VQ_EXTRA_INFO_MAX] = {0};

	wire_set_header(bytes, RESPONSE_EXTRA_INFO, EXTRA_RESPONSE_BYTES + info.size, error);
	wire_set_u32(bytes, 24, info.size);
	memcpy(bytes + 28, info.bytes, info.size);
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_REPLY,
						.verb = VERB_GET_EXTRA_INFO,
						.number = (uint64_t)error,
						.data = bytes + 28,
						.size = info.size});
	connection_respond(world, connection, bytes, EXTRA_RESPONSE_BYTES + info.size);
}

/* Gets the reply from the core, or from an injected fault. False: it comes later. */
static bool ask_core(struct world *world, uint32_t connection, const struct vq_request *request,
		     struct vq_reply *reply)
{
	const uint32_t node = connection_of(world, connection)->node,
		       client = connection_of(world, connection)->client;
	int injected, result;

	connection_observe_call(world, connection, verb_of(request->op), request);
	injected = injected_error_of_request(world, connection, verb_of(request->op));
	if (injected && injected != VQ_ERR_NO_RESOURCES) {
		reply->error = injected;
		return true;
	}
	node_of(world, node)->queue_full = injected != 0;
	result = daemon_request(world, node, client_of(world, client)->connection, request, reply);
	node_of(world, node)->queue_full = 0;
	return result == VQ_OK;
}

static void serve_extra_info(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	struct vq_extra_info info = {.bytes = ""};
	struct vq_extra_request request = {{.op = wire_u32(bytes, 0) + 1}, &info};
	const bool is_set = request.head.op == VQ_OP_SET_EXTRA_INFO;
	struct vq_reply reply = {0};

	if (world->scenario->version != VQ_VERSION_NEXT || size < 20 || (is_set && wire_u32(bytes, 16) > size - 20)) {
		connection_respond_status(world, connection, RESPONSE_STATUS, VQ_ERR_INVALID_PARAM);
		return;
	}
	if (is_set)
		info = (struct vq_extra_info){.size = wire_u32(bytes, 16), .bytes = bytes + 20};
	else
		request.head.nodeid = wire_u32(bytes, 16);
	ALWAYS(ask_core(world, connection, &request.head, &reply));
	if (is_set)
		respond(world, connection, VERB_SET_EXTRA_INFO, &reply);
	else
		respond_extra_info(world, connection, reply.error, info);
}

static void votequorum_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	struct vq_request request = {0};
	struct vq_reply reply = {0};

	if (verb_is_of_extra_info(verb_of(wire_u32(bytes, 0) + 1))) {
		serve_extra_info(world, connection, bytes, size);
		return;
	}
	votequorum_decode_request(bytes, &request);
	if (ask_core(world, connection, &request, &reply))
		respond(world, connection, verb_of(request.op), &reply);
	else
		connection_defer_response(world, connection);
}

/* Only a quorum device registration is answered later. */
void votequorum_deferred_reply(struct world *world, uint32_t client, const struct vq_reply *reply)
{
	respond(world, connection_of_client(world, client), VERB_QDEVICE_REGISTER, reply);
}

/* ---- events ---- */

static void send_quorum(struct world *world, uint32_t connection, const struct vq_notification *notification)
{
	size_t size = QUORUM_BYTES + notification->count * sizeof(struct vq_entry);
	unsigned char *bytes = allocate(1, size);

	wire_set_header(bytes, EVENT_QUORUM, size, VQ_OK);
	wire_set_u32(bytes, 24, notification->quorate);
	wire_set_u64(bytes, 32, notification->context);
	wire_set_u32(bytes, 40, notification->count);
	memcpy(bytes + QUORUM_BYTES, notification->entries, notification->count * sizeof(struct vq_entry));
	connection_send_event(world, connection, bytes, size);
	free(bytes);
}

static void send_nodelist(struct world *world, uint32_t connection, const struct vq_notification *notification)
{
	size_t size = NODELIST_BYTES + notification->count * sizeof(uint32_t);
	unsigned char *bytes = allocate(1, size);

	wire_set_header(bytes, EVENT_NODELIST, size, VQ_OK);
	wire_set_u64(bytes, 24, notification->context);
	wire_set_u32(bytes, 32, notification->ring.nodeid);
	wire_set_u64(bytes, 40, notification->ring.seq);
	wire_set_u32(bytes, 48, notification->count);
	for (uint32_t i = 0; i < notification->count; i++)
		wire_set_u32(bytes, NODELIST_BYTES + i * sizeof(uint32_t), notification->entries[i].nodeid);
	connection_send_event(world, connection, bytes, size);
	free(bytes);
}

static void send_expected_votes(struct world *world, uint32_t connection, const struct vq_notification *notification)
{
	unsigned char bytes[EXPECTED_BYTES] = {0};

	wire_set_header(bytes, EVENT_EXPECTED_VOTES, sizeof bytes, VQ_OK);
	wire_set_u64(bytes, 24, notification->context);
	wire_set_u32(bytes, 32, notification->expected_votes);
	connection_send_event(world, connection, bytes, sizeof bytes);
}

static void send_extra_info(struct world *world, uint32_t connection, const struct vq_notification *notification)
{
	const struct vq_extra_info info = vq_notification_extra_info(notification);
	unsigned char bytes[EXTRA_EVENT_BYTES + VQ_EXTRA_INFO_MAX] = {0};

	wire_set_header(bytes, EVENT_EXTRA_INFO, EXTRA_EVENT_BYTES + info.size, VQ_OK);
	wire_set_u64(bytes, 24, notification->context);
	wire_set_u32(bytes, 32, info.nodeid);
	wire_set_u32(bytes, 40, info.size);
	memcpy(bytes + EXTRA_EVENT_BYTES, info.bytes, info.size);
	connection_send_event(world, connection, bytes, EXTRA_EVENT_BYTES + info.size);
}

struct vq_notification votequorum_decode_event(const unsigned char *bytes, struct vq_entry *entries)
{
	struct vq_notification event = {.context = wire_u64(bytes, 24), .entries = entries};

	if (wire_u32(bytes, 0) == EVENT_QUORUM) {
		event.kind = VQ_QUORUM;
		event.quorate = wire_u32(bytes, 24) != 0;
		event.context = wire_u64(bytes, 32);
		event.count = wire_count(bytes, 40, DECODED_ENTRIES_MAX);
		memcpy(entries, bytes + QUORUM_BYTES, event.count * sizeof *entries);
	} else if (wire_u32(bytes, 0) == EVENT_NODELIST) {
		event.kind = VQ_NODELIST;
		event.ring = (struct vq_ring_id){.nodeid = wire_u32(bytes, 32), .seq = wire_u64(bytes, 40)};
		event.count = wire_count(bytes, 48, DECODED_ENTRIES_MAX);
		for (uint32_t i = 0; i < event.count; i++)
			entries[i].nodeid = wire_u32(bytes, NODELIST_BYTES + i * sizeof(uint32_t));
	} else if (wire_u32(bytes, 0) == EVENT_EXPECTED_VOTES) {
		event.kind = VQ_EXPECTED_VOTES;
		event.expected_votes = wire_u32(bytes, 32);
	}
	return event;
}

void votequorum_notify(struct world *world, uint32_t client, const struct vq_notification *notification)
{
	uint32_t connection = connection_of_client(world, client);

	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_QUEUED, .notification = notification});
	if (notification->kind == VQ_QUORUM)
		send_quorum(world, connection, notification);
	else if (notification->kind == VQ_NODELIST)
		send_nodelist(world, connection, notification);
	else if (notification->kind == VQ_EXTRA_INFO)
		send_extra_info(world, connection, notification);
	else
		send_expected_votes(world, connection, notification);
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_CALLBACK, .notification = notification});
}

const struct service_kind service_votequorum = {
	.request_count = REQUESTS,
	.open = votequorum_open,
	.close = votequorum_close,
	.request = votequorum_request,
};
