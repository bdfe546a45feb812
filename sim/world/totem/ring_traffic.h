/* The functions of ring.c that only cpg needs. */
#ifndef SIM_WORLD_TOTEM_RING_TRAFFIC_H
#define SIM_WORLD_TOTEM_RING_TRAFFIC_H

#include "sim/world/state.h"

/* How long the token keeps rotating after a message. */
uint64_t ring_rotation_ns(const struct world *world, uint32_t slot);
/* Are both active on the same ring, and do packets get from one to the other? */
bool ring_carries(const struct world *world, uint32_t from, uint32_t to);
/* On a broken ring: the members that the node still reaches deliver its first pending cpg messages. */
void ring_send_to_partition(struct world *world, uint32_t node, uint32_t count);
/* If the cpg message that the node has just sent waits for a sync, it goes before its others. */
void ring_overtake_waiting(struct world *world, uint32_t node);

#endif
