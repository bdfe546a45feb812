/*
 * A scenario for one cell of the coverage tables (sim/report/coverage): the steps that fill it.
 */
#ifndef SIM_WRITING_NEW_HOLE_H
#define SIM_WRITING_NEW_HOLE_H

#include "sim/report/coverage/cells.h"
#include "sim/writing/new/sketch_plan.h"

/* What a cell needs, filled into the sketch: its name, and whether it has a tracker. 0, or -1: it cannot be filled, see message. */
int hole_complete(struct sketch *sketch, char name[128], char *message, size_t message_size);
/* The steps; sketch: completed. */
void hole_plan(struct sketch_plan *plan, const struct sketch *sketch);

#endif
