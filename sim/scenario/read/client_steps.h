/* Gives each step of a client exactly one node: `node: all` becomes one step per node, and an omitted `node` is filled in. */
#ifndef SIM_SCENARIO_CLIENT_STEPS_H
#define SIM_SCENARIO_CLIENT_STEPS_H

#include "sim/scenario/read/reader.h"

/* Rewrites reader->flat. The nodes must be known. */
void expand_client_steps(struct reader *reader);
/* Were this step and the one before it written as one step? */
bool continues_step(const struct scenario *scenario, uint32_t step);

#endif
