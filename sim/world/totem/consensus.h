/*
 * When the members that remain of a broken ring agree on who is gone (corosync.conf(5): token, consensus).
 */
#ifndef SIM_WORLD_TOTEM_CONSENSUS_H
#define SIM_WORLD_TOTEM_CONSENSUS_H

#include "sim/world/state.h"

/* So many members of the ring are silent for those in the component. knet's links know the time of each by themselves. */
void consensus_note_lost(struct world *world, uint32_t slot, uint32_t component, uint32_t lost_count);
/* For a node whose ring has lost its token. */
uint64_t consensus_ends_ns(const struct world *world, uint32_t node, const struct totem_times *times);
/* With knet: widens a span of time to include the node's consensus timeout, if that of a real daemon may fall into it. */
void consensus_widen(const struct world *world, uint32_t node, uint64_t *from_ns, uint64_t *until_ns);

#endif
