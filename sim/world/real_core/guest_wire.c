#include "sim/world/real_core/guest_wire.h"

#include "sim/world/observe.h"
#include "sim/world/services/wire.h"

/* ---- requests and replies ---- */

enum { QUORUM_GETQUORATE, QUORUM_TRACKSTART, QUORUM_TRACKSTOP, QUORUM_OPEN, QUORUM_OPEN_MODEL };
enum { REPLY_QUORATE = 0, REPLY_INFO = 1, REPLY_EXTRA_INFO = 6 };
#define INFO_BYTES 320u

static void begin_request(unsigned char *bytes, uint32_t id, uint32_t size)
{
	memset(bytes, 0, size);
	wire_set_u32(bytes, 0, id);
	wire_set_u32(bytes, 8, size);
}

static void write_extra_request(unsigned char *bytes, const struct vq_extra_request *request)
{
	const bool is_set = request->head.op == VQ_OP_SET_EXTRA_INFO;
	const uint32_t size = is_set && request->info->size <= VQ_EXTRA_INFO_MAX ? request->info->size : 0;

	begin_request(bytes, request->head.op - 1, 24 + size);
	wire_set_u32(bytes, 16, is_set ? request->info->size : request->head.nodeid);
	if (size)
		memcpy(bytes + 20, request->info->bytes, size);
}

static void write_votequorum_request(unsigned char *bytes, const struct vq_request *request)
{
	static const uint32_t sizes[] = {24, 24, 24, 32, 16, 272, 272, 528, 296, 280};

	begin_request(bytes, request->op - 1, sizes[request->op - 1]);
	if (request->op >= VQ_OP_QDEVICE_REGISTER)
		memcpy(bytes + 16, request->name, strnlen(request->name, VQ_NAME_MAX - 1));
	switch (request->op) {
	case VQ_OP_GETINFO:
		wire_set_u32(bytes, 16, request->nodeid);
		break;
	case VQ_OP_SETVOTES:
		wire_set_u32(bytes, 20, request->nodeid);
		/* fallthrough */
	case VQ_OP_SETEXPECTED:
		wire_set_u32(bytes, 16, request->votes);
		break;
	case VQ_OP_TRACKSTART:
		wire_set_u64(bytes, 16, request->context);
		wire_set_u32(bytes, 24, request->flags);
		break;
	case VQ_OP_QDEVICE_UPDATE:
		memcpy(bytes + 271, request->new_name, strnlen(request->new_name, VQ_NAME_MAX - 1));
		break;
	case VQ_OP_QDEVICE_POLL:
		wire_set_u32(bytes, 272, request->cast_vote);
		wire_set_u32(bytes, 280, request->ring.nodeid);
		wire_set_u64(bytes, 288, request->ring.seq);
		break;
	case VQ_OP_QDEVICE_MASTER_WINS:
		wire_set_u32(bytes, 272, request->allow);
		break;
	default:
		break;
	}
}

void guest_wire_write_request(unsigned char bytes[GUEST_REQUEST_BYTES], enum real_core_service service,
			      const struct vq_request *request)
{
	if (request->op >= VQ_OP_SET_EXTRA_INFO) {
		write_extra_request(bytes, (const void *)request);
	} else if (service == REAL_CORE_VOTEQUORUM) {
		write_votequorum_request(bytes, request);
	} else if (request->op == VQ_OP_TRACKSTART) {
		begin_request(bytes, QUORUM_TRACKSTART, 24);
		wire_set_u32(bytes, 16, request->flags);
	} else {
		begin_request(bytes, request->op == VQ_OP_TRACKSTOP ? QUORUM_TRACKSTOP : QUORUM_GETQUORATE, 16);
	}
}

void guest_wire_write_model(unsigned char bytes[GUEST_REQUEST_BYTES], uint32_t model)
{
	begin_request(bytes, model ? QUORUM_OPEN_MODEL : QUORUM_OPEN, model ? 24 : 16);
	if (model)
		wire_set_u32(bytes, 16, model);
}

bool guest_wire_read_reply(struct vq_reply *reply, enum real_core_service service, const void *bytes, size_t size)
{
	memset(reply, 0, sizeof *reply);
	if (size < WIRE_RESPONSE_SIZE)
		return false;
	reply->error = (int32_t)wire_u32(bytes, 16);
	if (reply->error != VQ_OK)
		return vq_error_name(reply->error) != NULL;
	if (service == REAL_CORE_QUORUM && wire_u32(bytes, 0) == REPLY_QUORATE) {
		reply->info.flags = size >= 28 && wire_u32(bytes, 24) ? VQ_INFO_QUORATE : 0;
		return size >= 28;
	}
	if (service == REAL_CORE_VOTEQUORUM && wire_u32(bytes, 0) == REPLY_INFO) {
		const char *name = (const char *)bytes + WIRE_RESPONSE_SIZE + offsetof(struct vq_info, qdevice_name);

		if (size < INFO_BYTES)
			return false;
		memcpy(&reply->info, (const char *)bytes + WIRE_RESPONSE_SIZE,
		       offsetof(struct vq_info, qdevice_name));
		memcpy(reply->info.qdevice_name, name, strnlen(name, VQ_NAME_MAX - 1));
	}
	return true;
}

bool guest_wire_read_extra_reply(struct vq_extra_info *info, enum real_core_service service, const void *bytes,
				 size_t size)
{
	info->size = 0;
	if (service != REAL_CORE_VOTEQUORUM || wire_u32(bytes, 0) != REPLY_EXTRA_INFO)
		return true;
	if (size < 28)
		return false;
	info->size = wire_u32(bytes, 24);
	info->bytes = (const char *)bytes + 28;
	return info->size <= VQ_EXTRA_INFO_MAX && info->size <= size - 28;
}

/* ---- notifications ---- */

enum { EVENT_QUORUM = 3, EVENT_EXPECTED_VOTES = 4, EVENT_NODELIST = 5, EVENT_EXTRA_INFO = 7 };
enum { EVENT_MODEL_0 = 3, EVENT_MODEL_1 = 6, EVENT_CHANGES = 7 };

struct event_reader {
	struct vq_notification *notification;
	struct vq_entry *entries;
	uint32_t capacity;
	const void *bytes;
	size_t size;
};

static struct vq_ring_id ring_at(const void *bytes, size_t at)
{
	return (struct vq_ring_id){.nodeid = wire_u32(bytes, at), .seq = wire_u64(bytes, at + 8)};
}

/* An entry of 8 bytes has its own state. */
static bool read_list(const struct event_reader *reader, size_t count_at, size_t at, size_t stride, uint32_t state)
{
	const uint32_t count = wire_u32(reader->bytes, count_at);

	if (count > reader->capacity || at + count * stride > reader->size)
		return false;
	for (uint32_t i = 0; i < count; i++, at += stride)
		reader->entries[i] = (struct vq_entry){wire_u32(reader->bytes, at),
						       stride == 8 ? wire_u32(reader->bytes, at + 4) : state};
	reader->notification->count = count;
	return true;
}

/* Packed as vq_notification_extra_info() reads it. */
static bool read_extra_info(const struct event_reader *reader)
{
	const uint32_t size = wire_u32(reader->bytes, 40);
	const uint32_t count = (uint32_t)(1 + (size + sizeof(struct vq_entry) - 1) / sizeof(struct vq_entry));

	_Static_assert(GUEST_ENTRIES_MAX > VQ_PROCESSORS_MAX, "a list of nodes fits, too");
	if (size > VQ_EXTRA_INFO_MAX || size > reader->size - 48)
		return false;
	*reader->notification = (struct vq_notification){
		.kind = VQ_EXTRA_INFO, .context = wire_u64(reader->bytes, 24), .count = count};
	reader->entries[count - 1] = (struct vq_entry){0};
	reader->entries[0] = (struct vq_entry){wire_u32(reader->bytes, 32), size};
	memcpy(reader->entries + 1, (const char *)reader->bytes + 48, size);
	return true;
}

static bool read_votequorum_event(const struct event_reader *reader)
{
	struct vq_notification *notification = reader->notification;
	const void *bytes = reader->bytes;
	const uint32_t id = wire_u32(bytes, 0);

	if (id == EVENT_QUORUM && reader->size >= 48) {
		notification->kind = VQ_QUORUM;
		notification->quorate = wire_u32(bytes, 24);
		notification->context = wire_u64(bytes, 32);
		return read_list(reader, 40, 48, 8, 0);
	}
	if (id == EVENT_NODELIST && reader->size >= 56) {
		notification->kind = VQ_NODELIST;
		notification->context = wire_u64(bytes, 24);
		notification->ring = ring_at(bytes, 32);
		return read_list(reader, 48, 56, 4, 0);
	}
	if (id == EVENT_EXTRA_INFO && reader->size >= 48)
		return read_extra_info(reader);
	if (id != EVENT_EXPECTED_VOTES || reader->size < 40)
		return false;
	notification->kind = VQ_EXPECTED_VOTES;
	notification->context = wire_u64(bytes, 24);
	notification->expected_votes = wire_u32(bytes, 32);
	return true;
}

/* Marks a node as joined or left, which it can be only once. Only one that has left can be missing among the members. */
static bool mark_change(const struct event_reader *reader, uint32_t nodeid, enum entry_news change)
{
	struct vq_entry *entry = reader->entries, *end = entry + reader->notification->count;

	while (entry < end && entry->nodeid < nodeid)
		entry++;
	if (entry == end || entry->nodeid != nodeid) {
		if (change != ENTRY_LEFT || reader->notification->count++ == reader->capacity)
			return false;
		memmove(entry + 1, entry, (size_t)(end - entry) * sizeof *entry);
		*entry = (struct vq_entry){nodeid, ENTRY_GONE};
	}
	entry->state ^= change;
	return entry->state & change;
}

static bool read_changes(const struct event_reader *reader)
{
	const uint32_t joined = wire_u32(reader->bytes, 48), left = wire_u32(reader->bytes, 56);
	size_t at;

	reader->notification->kind = VQ_NODELIST;
	reader->notification->ring = ring_at(reader->bytes, 24);
	if (!read_list(reader, 40, 60, 4, 0) || joined > reader->capacity || left > reader->capacity)
		return false;
	at = 60 + 4 * (size_t)reader->notification->count;
	for (uint32_t i = 0; i < joined + left; i++, at += 4)
		if (at + 4 > reader->size ||
		    !mark_change(reader, wire_u32(reader->bytes, at), i < joined ? ENTRY_JOINED : ENTRY_LEFT))
			return false;
	return true;
}

static bool read_quorum_event(const struct event_reader *reader)
{
	const uint32_t id = wire_u32(reader->bytes, 0);

	if (id == EVENT_CHANGES)
		return reader->size >= 60 && read_changes(reader);
	if (reader->size < (id == EVENT_MODEL_0 ? 44 : 52))
		return false;
	reader->notification->kind = VQ_QUORUM;
	reader->notification->quorate = wire_u32(reader->bytes, 24);
	if (id == EVENT_MODEL_0) {
		reader->notification->ring.seq = wire_u64(reader->bytes, 32);
		return read_list(reader, 40, 44, 4, VQ_STATE_MEMBER);
	}
	reader->notification->ring = ring_at(reader->bytes, 32);
	return id == EVENT_MODEL_1 && read_list(reader, 48, 52, 4, VQ_STATE_MEMBER);
}

bool guest_wire_read_event(struct vq_notification *notification, struct vq_entry *entries, uint32_t capacity,
			   enum real_core_service service, const void *bytes, size_t size)
{
	const struct event_reader reader = {notification, entries, capacity, bytes, size};

	*notification = (struct vq_notification){0};
	return size >= WIRE_RESPONSE_SIZE &&
	       (service == REAL_CORE_QUORUM ? read_quorum_event(&reader) : read_votequorum_event(&reader));
}

/* ---- messages between nodes ---- */

enum { SENT_NODEINFO, SENT_RECONFIGURE, SENT_DEVICE, SENT_RENAME, SENT_EXTRA_INFO };
#define VOTEQUORUM_SERVICE_ID 5u
#define VERBATIM 0x56524142u /* the first word of what is carried as it is */

static const struct {
	uint16_t kind, size;
	uint8_t variant; /* what a reconfigure changes; whether a device registers */
} layouts[] = {
	[VQ_MESSAGE_NODEINFO] = {SENT_NODEINFO, 32, 0},
	[VQ_MESSAGE_EXPECTED_VOTES] = {SENT_RECONFIGURE, 32, 1},
	[VQ_MESSAGE_NODE_VOTES] = {SENT_RECONFIGURE, 32, 2},
	[VQ_MESSAGE_CANCEL_WAIT_FOR_ALL] = {SENT_RECONFIGURE, 32, 3},
	[VQ_MESSAGE_DEVICE_REGISTER] = {SENT_DEVICE, 280, 1},
	[VQ_MESSAGE_DEVICE_UNREGISTER] = {SENT_DEVICE, 280, 0},
	[VQ_MESSAGE_DEVICE_RENAME] = {SENT_RENAME, 528, 0},
};

static uint32_t sent_kind(const unsigned char *bytes)
{
	return wire_u32(bytes, 0) & UINT16_MAX;
}

/* The next corosync announces at each unregistering that a device's extra information is gone. A scenario for 3.1.7
 * has never set any, and does not get this. */
bool guest_wire_is_empty_extra_info_event(enum real_core_service service, const void *bytes, size_t size)
{
	return service == REAL_CORE_VOTEQUORUM && size >= 44 && wire_u32(bytes, 0) == EVENT_EXTRA_INFO &&
	       !wire_u32(bytes, 40);
}

static bool is_empty_extra_info(const unsigned char *sent, size_t size)
{
	return sent_kind(sent) == SENT_EXTRA_INFO && size >= 24 && !wire_u32(sent, 20);
}

static bool has_layout(const unsigned char *sent, size_t size, uint32_t kind)
{
	if (sent_kind(sent) != layouts[kind].kind || size != layouts[kind].size)
		return false;
	return layouts[kind].kind == SENT_RECONFIGURE ? sent[24] == layouts[kind].variant
	       : layouts[kind].kind == SENT_DEVICE    ? wire_u32(sent, 16) == layouts[kind].variant
						      : true;
}

static const char *name_at(const unsigned char *sent, size_t at)
{
	return memchr(sent + at, '\0', VQ_NAME_MAX) ? (const char *)sent + at : "";
}

static bool read_message(struct vq_message *message, const unsigned char *sent, size_t size, uint32_t sender)
{
	*message = (struct vq_message){.kind = VQ_MESSAGE_NODEINFO};
	while (!has_layout(sent, size, message->kind))
		if (++message->kind > VQ_MESSAGE_DEVICE_RENAME)
			return false;
	switch (layouts[message->kind].kind) {
	case SENT_NODEINFO:
		message->about = wire_u32(sent, 16);
		message->votes = wire_u32(sent, 20);
		message->expected_votes = wire_u32(sent, 24);
		message->flags = wire_u32(sent, 28);
		return true;
	case SENT_RECONFIGURE:
		message->about = message->kind == VQ_MESSAGE_NODE_VOTES ? wire_u32(sent, 16) : 0;
		message->votes = wire_u32(sent, 20);
		return message->kind == VQ_MESSAGE_NODE_VOTES || wire_u32(sent, 16) == sender;
	case SENT_DEVICE:
		message->name = name_at(sent, 20);
		return true;
	default:
		message->name = name_at(sent, 16);
		message->new_name = name_at(sent, 16 + VQ_NAME_MAX);
		return true;
	}
}

/* 0: it is no well-formed message of extra information. */
static size_t carry_extra_info(unsigned char *carried, const unsigned char *sent, size_t size)
{
	struct vq_message message = {.kind = VQ_MESSAGE_EXTRA_INFO};

	if (sent_kind(sent) != SENT_EXTRA_INFO || size < 24)
		return 0;
	message.about = wire_u32(sent, 16);
	message.votes = wire_u32(sent, 20);
	if (message.votes > size - 24)
		return 0;
	memcpy(carried + vq_message_write(carried, &message), sent + 24, message.votes);
	size = VQ_MESSAGE_HEAD + message.votes;
	return vq_message_read_as(VQ_VERSION_NEXT, &message, carried, size) ? size : 0;
}

size_t guest_wire_carry_message(unsigned char *carried, const unsigned char *sent, size_t size, uint32_t sender,
				uint32_t version)
{
	const size_t extra_size = version == VQ_VERSION_NEXT ? carry_extra_info(carried, sent, size) : 0;
	struct vq_message message;

	if (extra_size || is_empty_extra_info(sent, size))
		return extra_size;
	if (read_message(&message, sent, size, sender)) {
		const size_t carried_size = vq_message_write(carried, &message);

		if (vq_message_read_as(version, &message, carried, carried_size))
			return carried_size;
	}
	wire_set_u32(carried, 0, VERBATIM);
	wire_clear_padding(memcpy(carried + 4, sent, size), size);
	return 4 + size;
}

uint32_t guest_wire_write_message(unsigned char *bytes, const void *carried, size_t size, uint32_t sender,
				  uint32_t version)
{
	struct vq_message message;

	if (!vq_message_read_as(version, &message, carried, size))
		return sent_kind(memcpy(bytes, (const char *)carried + 4, size - 4));
	if (message.kind == VQ_MESSAGE_EXTRA_INFO) {
		begin_request(bytes, VOTEQUORUM_SERVICE_ID << 16 | SENT_EXTRA_INFO, 24 + message.votes);
		wire_set_u32(bytes, 16, message.about);
		wire_set_u32(bytes, 20, message.votes);
		memcpy(bytes + 24, (const char *)carried + VQ_MESSAGE_HEAD, message.votes);
		return SENT_EXTRA_INFO;
	}
	begin_request(bytes, VOTEQUORUM_SERVICE_ID << 16 | layouts[message.kind].kind, layouts[message.kind].size);
	switch (layouts[message.kind].kind) {
	case SENT_NODEINFO:
		wire_set_u32(bytes, 16, message.about);
		wire_set_u32(bytes, 20, message.votes);
		wire_set_u32(bytes, 24, message.expected_votes);
		wire_set_u32(bytes, 28, message.flags);
		break;
	case SENT_RECONFIGURE:
		wire_set_u32(bytes, 16, message.kind == VQ_MESSAGE_NODE_VOTES ? message.about : sender);
		wire_set_u32(bytes, 20, message.votes);
		bytes[24] = layouts[message.kind].variant;
		break;
	case SENT_DEVICE:
		wire_set_u32(bytes, 16, layouts[message.kind].variant);
		strcpy((char *)bytes + 20, message.name);
		break;
	default:
		strcpy((char *)bytes + 16, message.name);
		strcpy((char *)bytes + 16 + VQ_NAME_MAX, message.new_name);
	}
	return layouts[message.kind].kind;
}
