/* `ipc` steps: they give the services the inputs that real programs would. */
#ifndef SIM_WORLD_SERVICES_IPC_STEPS_H
#define SIM_WORLD_SERVICES_IPC_STEPS_H

#include "sim/world/state.h"

void ipc_step_run(struct world *world, const struct step *step);

#endif
