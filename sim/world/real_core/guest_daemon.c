/* The functions that corosync's daemon offers to its services: timers, connections and multicast. */
#include <errno.h>
#include <string.h>
#include <sys/uio.h>

#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_wire.h"
#include "sim/world/services/wire.h"

#define CONNECTION_MAGIC 0x6e6f697463656e6eu
/* A sound votequorum replies to messages only when a device registers. */
#define REPLIES_MAX 1000u

enum daemon_slot {
	SLOT_TIMER_START = 0,
	SLOT_TIMER_STOP = 2,
	SLOT_TIME = 3,
	SLOT_CONNECTION_DATA = 7,
	SLOT_RESPOND = 8,
	SLOT_SEND_EVENT = 10,
	SLOT_HOLD_CONNECTION = 12,
	SLOT_RELEASE_CONNECTION = 13,
	SLOT_OWN_NODEID = 14,
	SLOT_MULTICAST = 16,
	SLOT_QUORUM_HOOKS = 38,
	SLOT_OUT_OF_MEMORY = 43,
	SLOT_FATAL_ERROR = 44,
};

void *guest_output(enum guest_output_kind kind, uint32_t target, uint32_t value, size_t size)
{
	static const char *const names[OUTPUT_KINDS] = {
		[OUTPUT_MESSAGE] = "messages",      [OUTPUT_EVENT] = "notifications", [OUTPUT_RESPONSE] = "replies",
		[OUTPUT_TIMER_START] = "timers",    [OUTPUT_TIMER_STOP] = "timers",   [OUTPUT_SYNC_DONE] = "barriers",
		[OUTPUT_STORED] = "writes to disk", [OUTPUT_LOG] = "warnings"};
	struct real_core *guest = running_guest;
	struct guest_output *output = (void *)(guest->outputs + guest->outputs_used);
	const size_t bytes = guest_output_bytes(size);
	const uint32_t most = kind == OUTPUT_LOG     ? GUEST_LOG_LINES_MAX
			      : kind == OUTPUT_EVENT ? real_core_notifications_max(&guest->limits)
						     : REAL_CORE_OUTPUTS_MAX;

	if (++guest->call.counts[kind] > most || bytes > guest->outputs_capacity - guest->outputs_used)
		guest_fail("it produces more than %u %s at once", most, names[kind]);
	*output = (struct guest_output){.kind = kind, .target = target, .value = value, .size = (uint32_t)size};
	guest->outputs_used += guest->call.is_quiet ? 0 : bytes;
	return output + 1;
}

/* ---- timers ---- */

uint64_t guest_now_ns(void)
{
	return running_guest->call.now_ns;
}

/* The first timer of a device starts at a poll. The only other timer is that of last_man_standing. */
static int start_timer(uint64_t delay_ns, void *data, void (*function)(void *data), uint64_t *handle)
{
	struct guest_state *state = &running_guest->state;
	enum vq_timer timer;

	if (running_guest->call.is_poll && !state->device_timer)
		state->device_timer = function;
	timer = function == state->device_timer ? VQ_TIMER_DEVICE : VQ_TIMER_LAST_MAN_STANDING;
	if (state->timers[timer].handle)
		guest_fail("it starts a timer while the same or a third one runs, which is not simulated");
	state->timers[timer] = (struct guest_timer){function, data, ++state->last_handle};
	*handle = state->last_handle;
	(void)guest_output(OUTPUT_TIMER_START, timer, (uint32_t)(delay_ns / 1000000), 0);
	return 0;
}

static void stop_timer(uint64_t handle)
{
	for (uint32_t timer = 0; timer < VQ_TIMER_COUNT; timer++) {
		if (!handle || running_guest->state.timers[timer].handle != handle)
			continue;
		running_guest->state.timers[timer].handle = 0;
		(void)guest_output(OUTPUT_TIMER_STOP, timer, 0, 0);
	}
}

/* ---- connections ---- */

static struct guest_connection *checked_connection(void *connection)
{
	if (((const struct guest_connection *)connection)->magic != CONNECTION_MAGIC)
		guest_fail("it uses a connection that is closed");
	return connection;
}

static void *connection_data(void *connection)
{
	return checked_connection(connection)->data;
}

/* A reference keeps it, and so does a reply that is still due. */
static void release_if_unused(struct guest_connection *connection)
{
	if (connection->is_open || connection->awaits_answer || connection->references)
		return;
	connection->magic = 0;
	guest_free(connection);
}

static void hold_connection(void *connection)
{
	checked_connection(connection)->references++;
}

static void release_connection(void *connection)
{
	if (!checked_connection(connection)->references--)
		guest_fail("it drops a reference to a connection that it does not hold");
	release_if_unused(connection);
}

void guest_connect(uint32_t number, enum real_core_service service)
{
	const struct guest_service *table = guest_service(running_guest, service);
	struct guest_connection *connection;

	guest_disconnect(number);
	connection = guest_calloc(1, sizeof *connection + table->connection_bytes);
	*connection =
		(struct guest_connection){CONNECTION_MAGIC, number, .service = (uint8_t)service, .is_open = true};
	running_guest->state.connections[number] = connection;
	guest_poison_stack();
	if (table->connect(connection) != 0)
		guest_fail("it refuses a connection");
}

void guest_disconnect(uint32_t number)
{
	struct guest_connection *connection = running_guest->state.connections[number];

	if (!connection)
		return;
	running_guest->state.connections[number] = NULL;
	connection->is_open = false;
	hold_connection(connection);
	(void)guest_service(running_guest, connection->service)->disconnect(connection);
	release_connection(connection);
}

static const struct guest_request_handler *handler_of(enum real_core_service service, const void *request)
{
	const struct guest_service *table = guest_service(running_guest, service);

	if (wire_u32(request, 0) >= (uint32_t)table->request_count)
		guest_fail("it does not know request %u", wire_u32(request, 0));
	return &table->requests[wire_u32(request, 0)];
}

bool guest_admits(enum real_core_service service, const void *request)
{
	const struct real_core *guest = running_guest;

	if (!guest->state.is_quorate && !guest_service(guest, service)->allows_inquorate)
		return false;
	return handler_of(service, request)->flow_control != GUEST_FLOW_CONTROLLED ||
	       !(guest->state.is_in_sync || guest->call.is_queue_full);
}

bool guest_request(uint32_t number, const void *request)
{
	struct guest_connection *connection = checked_connection(running_guest->state.connections[number]);
	const struct guest_request_handler *handler = handler_of(connection->service, request);

	connection->awaits_answer = true;
	guest_poison_stack();
	handler->handle(connection, request);
	return !connection->awaits_answer;
}

/* The guest's buffer does not outlast the call. */
static bool keep_extra_info(enum real_core_service service, const void *bytes, size_t size)
{
	struct real_core *guest = running_guest;
	struct vq_extra_info *info = &guest->extra_info;

	if (!guest_wire_read_extra_reply(info, service, bytes, size))
		return false;
	if (info->size)
		memcpy(guest->extra_bytes, info->bytes, info->size);
	info->bytes = guest->extra_bytes;
	return true;
}

static int respond(void *pointer, const void *bytes, size_t size)
{
	struct guest_connection *connection = checked_connection(pointer);
	struct guest_activity *call = &running_guest->call;
	struct vq_reply *reply = &call->last_reply;

	if (!connection->awaits_answer)
		guest_fail("it sends a reply that no client waits for");
	if (!guest_wire_read_reply(reply, connection->service, bytes, size) ||
	    (reply->error == VQ_OK && !keep_extra_info(connection->service, bytes, size)))
		guest_fail("it sends a malformed reply");
	connection->awaits_answer = false;
	if (connection->is_open) {
		struct vq_reply *output = guest_output(OUTPUT_RESPONSE, connection->number, 0, sizeof *reply);

		if (!call->is_quiet) /* most replies are to the host's own queries */
			*output = *reply;
	}
	release_if_unused(connection);
	return 0;
}

static int send_event(void *pointer, const void *bytes, size_t size)
{
	const struct guest_connection *connection = checked_connection(pointer);
	const uint32_t capacity = running_guest->limits.nodes + 1;
	struct vq_entry entries[GUEST_ENTRIES_MAX];
	struct vq_notification notification, *output;

	if (!connection->is_open && connection->references)
		return -ENOTCONN;
	if (!connection->is_open)
		guest_fail("it notifies a connection that is closed");
	if (running_guest->limits.reserved != VQ_VERSION_NEXT &&
	    guest_wire_is_empty_extra_info_event(connection->service, bytes, size))
		return 0;
	if (!guest_wire_read_event(&notification, entries, capacity, connection->service, bytes, size))
		guest_fail("it sends a malformed notification");
	output = guest_output(OUTPUT_EVENT, connection->number, 0,
			      sizeof *output + notification.count * sizeof *entries);
	*output = notification;
	output->entries = memcpy(output + 1, entries, notification.count * sizeof *entries);
	return 0;
}

/* ---- the cluster ---- */

static uint32_t own_nodeid(void)
{
	return running_guest->state.nodeid;
}

static int multicast(const struct iovec *parts, unsigned count)
{
	struct real_core *guest = running_guest;
	unsigned char sent[REAL_CORE_MESSAGE_BYTES_MAX], carried[REAL_CORE_MESSAGE_BYTES_MAX + VQ_MESSAGE_MAX];
	size_t size = 0;

	for (unsigned i = 0; i < count; size += parts[i++].iov_len) {
		if (parts[i].iov_len > sizeof sent - guest->call.message_bytes)
			guest_fail("it sends more than %zu bytes at once", sizeof sent);
		memcpy(sent + size, parts[i].iov_base, parts[i].iov_len);
		guest->call.message_bytes += (uint32_t)parts[i].iov_len;
	}
	if (++guest->state.replies > REPLIES_MAX)
		guest_fail("it hangs in an endless exchange of messages");
	if (size < WIRE_REQUEST_SIZE)
		guest_fail("it sends a malformed message");
	size = guest_wire_carry_message(carried, sent, size, guest->state.nodeid, guest->limits.reserved);
	if (size)
		memcpy(guest_output(OUTPUT_MESSAGE, 0, 0, size), carried, size);
	return guest->call.is_queue_full ? -1 : 0;
}

/* Other services ask through these whether the node is quorate. */
static int ignore_quorum_hooks(void)
{
	return 0;
}

static void fail_fatally(void)
{
	guest_fail("it reports a fatal error");
}

void guest_daemon_table(void *table[GUEST_DAEMON_SLOTS])
{
#define PROVIDE(slot, function) table[slot] = (void *)(uintptr_t)(function)
	PROVIDE(SLOT_TIMER_START, start_timer);
	PROVIDE(SLOT_TIMER_STOP, stop_timer);
	PROVIDE(SLOT_TIME, guest_now_ns);
	PROVIDE(SLOT_HOLD_CONNECTION, hold_connection);
	PROVIDE(SLOT_RELEASE_CONNECTION, release_connection);
	PROVIDE(SLOT_CONNECTION_DATA, connection_data);
	PROVIDE(SLOT_RESPOND, respond);
	PROVIDE(SLOT_SEND_EVENT, send_event);
	PROVIDE(SLOT_OWN_NODEID, own_nodeid);
	PROVIDE(SLOT_MULTICAST, multicast);
	PROVIDE(SLOT_QUORUM_HOOKS, ignore_quorum_hooks);
	PROVIDE(SLOT_OUT_OF_MEMORY, fail_fatally);
	PROVIDE(SLOT_FATAL_ERROR, fail_fatally);
}
