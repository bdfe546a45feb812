/* Real quorum devices and their server, beside real daemons. The server's machine has the index behind the last node's. */
#ifndef SIM_WORLD_REAL_REAL_DEVICES_H
#define SIM_WORLD_REAL_REAL_DEVICES_H

#include "sim/world/real/real_daemons.h"

/* "device …": a line about a node's corosync-qdevice. False: it is about something else. */
bool real_device_says(struct world *world, uint32_t node, const char *line);
/* Has each noticed what has happened? */
bool real_devices_rest(const struct world *world);
/* How long devices and server may be silent before one of them acts; 0: there are none. */
uint64_t real_devices_slowest_ns(const struct world *world);

#endif
