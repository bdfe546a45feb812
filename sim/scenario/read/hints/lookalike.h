/* Characters that look like YAML's own and are none, as copied from web pages and word processors. */
#ifndef SIM_SCENARIO_LOOKALIKE_H
#define SIM_SCENARIO_LOOKALIKE_H

#include "sim/base/mistake.h"
#include "sim/base/source_line.h"

/*
 * Tells the nearest one that stands where only YAML's own would make sense, on that line or, when it is a blank, on one of
 * those above; returns when there is none. Only for a file in which something is wrong: in texts they are right.
 */
void lookalike_refuse(struct reading *reading, struct source_text source, uint32_t line, uint32_t above);

#endif
