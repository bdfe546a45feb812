/* Decodes the headers of totem's packets, which are the same in all versions from 3.1.0. A faulty build can send anything. */
#ifndef SIM_PROGRAMS_COROSYNC_TOTEM_PACKET_H
#define SIM_PROGRAMS_COROSYNC_TOTEM_PACKET_H

#include <stddef.h>
#include <stdint.h>

#include "core/votequorum.h"

#define TOTEM_MAGIC 0xc070u /* the first two bytes */
#define PACKET_LIST_MAX 64u

enum totem_packet_type { /* all but the last are the values in the header */
			 PACKET_TOKEN,
			 PACKET_MESSAGE,
			 PACKET_MERGE_DETECT,
			 PACKET_JOIN,
			 PACKET_COMMIT_TOKEN,
			 PACKET_HOLD_CANCEL,
			 PACKET_LEAVE,
};

struct totem_packet {
	enum totem_packet_type type;
	uint32_t sender;        /* a node id; of a message, its origin */
	struct vq_ring_id ring; /* not of a join or a leave */
	uint32_t number;        /* of either token, or a message */
	bool is_recovering;     /* a token has that flag; a message holds one of an old ring */
	/* of a token */
	uint32_t highest, all_received; /* numbers of messages */
	uint32_t backlog;
	uint32_t count;
	uint32_t list[PACKET_LIST_MAX]; /* the messages that a token requests; the members of a commit token */
};

/* `size` bytes are the start of a packet, with or without knet's prefix. False: it is not totem's, or too short for its type. */
bool totem_packet_decode(struct totem_packet *packet, const uint8_t *bytes, size_t size);

#endif
