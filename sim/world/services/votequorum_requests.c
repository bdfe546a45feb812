/*
 * The votequorum service's requests and events (libvotequorum). A scenario client represents each connection, so
 * observers see its calls, replies and callbacks like any other's. An event counts as a callback when it is sent.
 */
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

/* ---- observations ---- */

static enum verb verb_of(uint32_t op)
{
	return (enum verb)(VERB_GETINFO + op - VQ_OP_GETINFO);
}

static void observe_call(struct world *world, uint32_t client, enum verb verb, const struct vq_request *request)
{
	observe(world, &(struct observation){.kind = OBSERVE_CALL,
					     .node = world->scenario->clients[client].node,
					     .client = client,
					     .verb = verb,
					     .request = request});
}

static void observe_reply(struct world *world, uint32_t client, enum verb verb, const struct vq_reply *reply)
{
	observe(world, &(struct observation){.kind = OBSERVE_REPLY,
					     .node = world->scenario->clients[client].node,
					     .client = client,
					     .verb = verb,
					     .number = (uint64_t)reply->error,
					     .reply = verb == VERB_GETINFO ? reply : NULL});
}

static void observe_notification(struct world *world, uint32_t client, enum observation_kind kind,
				 const struct vq_notification *notification)
{
	observe(world, &(struct observation){.kind = kind,
					     .node = world->scenario->clients[client].node,
					     .client = client,
					     .notification = notification});
}

/* ---- connections ---- */

static uint32_t unused_client(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->client_count; i++)
		if (world->scenario->clients[i].real && world->scenario->clients[i].node == node &&
		    client_of(world, i)->phase != CLIENT_OPEN)
			return i;
	return NONE;
}

static int votequorum_open(struct world *world, uint32_t connection)
{
	static const struct vq_reply ok = {.error = VQ_OK};
	uint32_t node = connection_of(world, connection)->node, client = unused_client(world, node);

	if (client == NONE)
		return ENOSPC;
	connection_bind_client(world, connection, client);
	client_of(world, client)->phase = CLIENT_OPEN;
	client_of(world, client)->boots = node_of(world, node)->boots;
	observe_call(world, client, VERB_INITIALIZE, NULL);
	core_open(world, node, client_of(world, client)->connection);
	observe_reply(world, client, VERB_INITIALIZE, &ok);
	return 0;
}

/* The daemon cannot tell a client's exit from votequorum_finalize(). */
static void votequorum_close(struct world *world, uint32_t connection)
{
	static const struct vq_reply ok = {.error = VQ_OK};
	uint32_t client = connection_of(world, connection)->client;

	observe_call(world, client, VERB_FINALIZE, NULL);
	core_close(world, connection_of(world, connection)->node, client_of(world, client)->connection);
	client_of(world, client)->phase = CLIENT_FINALIZED;
	observe_reply(world, client, VERB_FINALIZE, &ok);
}

static void votequorum_node_event(struct world *world, enum node_news change, uint32_t node)
{
	if (change != NODE_DIES && change != NODE_LOSES_POWER)
		return;
	for (uint32_t i = connection_next(world, SERVICE_VOTEQUORUM, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_VOTEQUORUM, node, i))
		client_of(world, connection_of(world, i)->client)->phase = CLIENT_GONE;
}

/* ---- requests ---- */

/* The bytes after the name's NUL are uninitialized client memory. */
static void read_name(const unsigned char *bytes, size_t at, char name[VQ_NAME_MAX])
{
	memcpy(name, bytes + at, strnlen((const char *)bytes + at, VQ_NAME_MAX - 1));
}

static void read_request(const unsigned char *bytes, struct vq_request *request)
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

static void respond(struct world *world, uint32_t connection, enum verb verb, const struct vq_reply *reply)
{
	unsigned char bytes[INFO_BYTES] = {0};

	observe_reply(world, connection_of(world, connection)->client, verb, reply);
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
	const uint32_t client = connection_of(world, connection)->client;

	wire_set_header(bytes, RESPONSE_EXTRA_INFO, EXTRA_RESPONSE_BYTES + info.size, error);
	wire_set_u32(bytes, 24, info.size);
	memcpy(bytes + 28, info.bytes, info.size);
	observe(world, &(struct observation){.kind = OBSERVE_REPLY,
					     .node = world->scenario->clients[client].node,
					     .client = client,
					     .verb = VERB_GET_EXTRA_INFO,
					     .number = (uint64_t)error,
					     .data = bytes + 28,
					     .size = info.size});
	connection_respond(world, connection, bytes, EXTRA_RESPONSE_BYTES + info.size);
}

static void serve_extra_info(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	const uint32_t client = connection_of(world, connection)->client;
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
	observe_call(world, client, verb_of(request.head.op), &request.head);
	ALWAYS(daemon_request(world, connection_of(world, connection)->node, client_of(world, client)->connection,
			      &request.head, &reply) == VQ_OK);
	if (is_set)
		respond(world, connection, VERB_SET_EXTRA_INFO, &reply);
	else
		respond_extra_info(world, connection, reply.error, info);
}

static void votequorum_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	uint32_t node = connection_of(world, connection)->node, client = connection_of(world, connection)->client;
	struct vq_request request = {0};
	struct vq_reply reply = {0};

	if (verb_is_of_extra_info(verb_of(wire_u32(bytes, 0) + 1))) {
		serve_extra_info(world, connection, bytes, size);
		return;
	}
	read_request(bytes, &request);
	observe_call(world, client, verb_of(request.op), &request);
	if (daemon_request(world, node, client_of(world, client)->connection, &request, &reply) == VQ_OK)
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

void votequorum_notify(struct world *world, uint32_t client, const struct vq_notification *notification)
{
	uint32_t connection = connection_of_client(world, client);

	observe_notification(world, client, OBSERVE_QUEUED, notification);
	if (notification->kind == VQ_QUORUM)
		send_quorum(world, connection, notification);
	else if (notification->kind == VQ_NODELIST)
		send_nodelist(world, connection, notification);
	else if (notification->kind == VQ_EXTRA_INFO)
		send_extra_info(world, connection, notification);
	else
		send_expected_votes(world, connection, notification);
	observe_notification(world, client, OBSERVE_CALLBACK, notification);
}

const struct service_kind service_votequorum = {
	.request_count = REQUESTS,
	.open = votequorum_open,
	.close = votequorum_close,
	.request = votequorum_request,
	.node_event = votequorum_node_event,
};
