#include "sim/programs/corosync/totem_packet.h"

#include <string.h>

#define PROTOCOL_VERSION 3u
#define ENCAPSULATED 1u

/* Fields have no padding, and the sender's byte order. */
#define PACKED __attribute__((packed))

struct PACKED packed_ring_id {
	uint32_t nodeid;
	uint64_t seq;
};

struct PACKED packed_header {
	uint16_t magic;
	uint8_t version, type, encapsulation;
	uint32_t sender, receiver;
};

union packed_body {
	struct PACKED {
		uint32_t highest, number, all_received, lowered_by;
		struct packed_ring_id ring;
		uint32_t backlog, sent_in_rotation, is_recovering, request_count;
	} token;
	struct PACKED {
		uint32_t origin, number, own_number;
		struct packed_ring_id ring;
	} message;
	struct PACKED {
		uint32_t origin;
		struct packed_ring_id ring;
	} merge;
	struct PACKED {
		uint32_t origin;
	} join;
	struct PACKED {
		uint32_t number;
		struct packed_ring_id ring;
		uint32_t flag, position, member_count;
	} commit;
	struct packed_ring_id cancel;
};

static struct vq_ring_id unpack_ring(struct packed_ring_id ring)
{
	return (struct vq_ring_id){.nodeid = ring.nodeid, .seq = ring.seq};
}

/* Takes the last number of each entry. False: they do not fit. */
static bool read_list(struct totem_packet *packet, const uint8_t *bytes, size_t size, uint32_t count,
		      size_t entry_size)
{
	if (count > PACKET_LIST_MAX || count > size / entry_size)
		return false;
	packet->count = count;
	for (uint32_t i = 0; i < count; i++)
		memcpy(&packet->list[i], bytes + (i + 1) * entry_size - sizeof *packet->list, sizeof *packet->list);
	return true;
}

/* libknet.so.2 can put a prefix before a received packet. It begins with its own length, which totem's magic cannot be. */
static size_t prefix_size(const uint8_t *bytes, size_t size)
{
	size_t length = 0;

	if (size >= sizeof length)
		memcpy(&length, bytes, sizeof length);
	return length >= sizeof length && length < size ? length : 0;
}

bool totem_packet_decode(struct totem_packet *packet, const uint8_t *bytes, size_t size)
{
	struct packed_header header;
	union packed_body body;
	const size_t body_sizes[] = {sizeof body.token, sizeof body.message, sizeof body.merge,
				     sizeof body.join,  sizeof body.commit,  sizeof body.cancel};
	const size_t skipped = prefix_size(bytes, size);

	bytes += skipped;
	size -= skipped;
	if (size < sizeof header)
		return false;
	memcpy(&header, bytes, sizeof header);
	if (header.magic != TOTEM_MAGIC || header.version != PROTOCOL_VERSION || header.type > PACKET_HOLD_CANCEL ||
	    size < sizeof header + body_sizes[header.type])
		return false;
	memcpy(&body, bytes + sizeof header, body_sizes[header.type]);
	bytes += sizeof header + body_sizes[header.type];
	size -= sizeof header + body_sizes[header.type];
	memset(packet, 0, offsetof(struct totem_packet, list));
	packet->type = (enum totem_packet_type)header.type;
	packet->sender = header.sender;
	switch (packet->type) {
	case PACKET_TOKEN:
		packet->ring = unpack_ring(body.token.ring);
		packet->number = body.token.number;
		packet->highest = body.token.highest;
		packet->all_received = body.token.all_received;
		packet->backlog = body.token.backlog;
		packet->is_recovering = body.token.is_recovering != 0;
		return read_list(packet, bytes, size, body.token.request_count,
				 sizeof(struct packed_ring_id) + sizeof(uint32_t));
	case PACKET_MESSAGE:
		packet->sender = body.message.origin;
		packet->ring = unpack_ring(body.message.ring);
		packet->number = body.message.number;
		packet->is_recovering = header.encapsulation == ENCAPSULATED;
		return true;
	case PACKET_MERGE_DETECT:
		packet->ring = unpack_ring(body.merge.ring);
		return true;
	case PACKET_COMMIT_TOKEN:
		packet->ring = unpack_ring(body.commit.ring);
		packet->number = body.commit.number;
		return read_list(packet, bytes, size, body.commit.member_count, sizeof(uint32_t));
	case PACKET_HOLD_CANCEL:
		packet->ring = unpack_ring(body.cancel);
		return true;
	default:
		packet->type = header.sender ? PACKET_JOIN : PACKET_LEAVE;
		packet->sender = body.join.origin;
		return true;
	}
}
