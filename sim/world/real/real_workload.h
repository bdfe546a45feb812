#ifndef SIM_WORLD_REAL_REAL_WORKLOAD_H
#define SIM_WORLD_REAL_REAL_WORKLOAD_H

#include "sim/world/participant.h"

/* For a step that waits for the cluster to settle. False: it has, but the workload is putting traffic in flight first. */
bool workload_lets_step_begin(struct world *world, uint32_t index);

#endif
