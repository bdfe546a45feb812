/*
 * Follows the packets that each daemon sends and receives, and reports what they show (sim/world/real/totem_event.h):
 *
 *   gather        it has sent a join message
 *   recovery      it has sent a commit token
 *   operational   it has since sent two tokens without the recovery flag, and two more that show that all members
 *                 have every message up to there; or a new message
 *
 * A rotation of the token is idle if no member sends or requests a message, and all have every earlier one. A daemon
 * sends what it has queued when it gets the token, or else cancels the hold. So a ring has delivered everything after two
 * idle rotations, and for as long as its representative then holds the token.
 */
#ifndef SIM_PROGRAMS_COROSYNC_TOTEM_TRACKER_H
#define SIM_PROGRAMS_COROSYNC_TOTEM_TRACKER_H

#include "sim/world/real/client_protocol.h"

struct totem_tracker;

/* Copies the ids of the nodes, of which there are at most REAL_NODES_MAX. */
struct totem_tracker *totem_tracker_open(const uint32_t *nodeids, uint32_t count,
					 void (*report)(void *ctx, uint32_t node, const struct real_message *message),
					 void *ctx);
void totem_tracker_close(struct totem_tracker *tracker);
/* The node has a new daemon. */
void totem_tracker_restart(struct totem_tracker *tracker, uint32_t node);
/* Returns whether the packet is a message that the protocol calls for: a new one, or one that the token has requested. */
bool totem_tracker_packet(struct totem_tracker *tracker, uint64_t now_ns, uint32_t node, bool is_sent,
			  const uint8_t *bytes, size_t size);
/* Has any daemon received a token of its ring? Then sent and received packets can be decoded. */
bool totem_tracker_has_seen_token(const struct totem_tracker *tracker);
/* Only rotations that begin from now on count for totem_tracker_has_delivered(). */
void totem_tracker_mark(struct totem_tracker *tracker);
/*
 * Have the rings of these nodes delivered all that was queued at the mark? Ask only while no daemon can run. With
 * `needs_rotation` a held token does not count until it has gone round.
 */
bool totem_tracker_has_delivered(const struct totem_tracker *tracker, uint64_t nodes, bool needs_rotation);

#endif
