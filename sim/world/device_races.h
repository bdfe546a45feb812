/* The races that a quorum device adds. Most arise because the timers of real ones can be in any phase. */
#ifndef SIM_WORLD_DEVICE_RACES_H
#define SIM_WORLD_DEVICE_RACES_H

#include "sim/world/state.h"

/* Before an action: in which order do the devices notice what it does to their server? */
void race_for_device_order(struct world *world, const struct step *action);
/* Before the sync of a new ring: if the ring will not last, do its devices poll in time to release it? */
void race_for_poll(struct world *world, uint32_t ring);
/* Before that sync too: if the server has just returned, which partition reaches it first? */
void race_for_reconnection(struct world *world);
/* Before that sync too: in which order do its devices report the ring to lms? */
void race_for_report_order(struct world *world, uint32_t ring);
/* Asks CHOOSE_TOKEN for a new ring. It is a race if the order decides whose expected votes the members adopt. */
bool race_for_token_order(struct world *world, uint32_t ring);
/* Does the node's device time out in a sync that stalls for one round at this pace? */
bool slip_loses_device(const struct world *world, uint32_t node, enum pace pace);

#endif
