#ifndef SIM_WORLD_REAL_REAL_WORKLOAD_H
#define SIM_WORLD_REAL_REAL_WORKLOAD_H

#include "sim/world/participant.h"

/* For a step that waits for the cluster to settle. False: it has, but the workload is putting traffic in flight first. */
bool workload_lets_step_begin(struct world *world, uint32_t index);
/* Also for a daemon that decides to stop by itself, which is not a NODE_STOPS. */
void workload_daemon_stops(struct world *world, uint32_t node);

#endif
