/* What a session needs to advance a world in small steps, and to stop it at a chosen time. */
#ifndef SIM_WORLD_STEPPING_H
#define SIM_WORLD_STEPPING_H

#include "sim/scenario/step_visitor.h"
#include "sim/world/world.h"

/* Like world_advance() with ENDING_NEVER, but takes no event, so no time passes. False: only events are left. */
bool world_act(struct world *world);
/* Is a `start`, `restart`, `wait` or `for` still in progress? */
bool world_is_busy(const struct world *world);
/* Has a concurrent step begun that is not over yet? */
bool world_is_in_concurrent_step(const struct world *world);
/* Could a step start that waits for the cluster to settle? */
bool world_has_settled(struct world *world);

/* Call before the steps from `first` on run, if world_fits() them. */
void world_use_reserve(struct world *world, uint32_t first);
/* Only for a world without real programs. */
void world_visit_steps(struct world *world, struct step_visitor visitor);

/* The injected fault that such a call of the client would get now, or NULL. */
const struct step *world_pending_fault(const struct world *world, uint32_t client, enum verb call);
/* Is the connection of an `ipc` step accepted, or waiting for that? */
bool world_ipc_is_open(const struct world *world, uint32_t connection);

#endif
