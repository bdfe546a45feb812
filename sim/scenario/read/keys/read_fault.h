/* Parses the step `fault`, for a client of the scenario or for real programs. */
#ifndef SIM_SCENARIO_READ_FAULT_H
#define SIM_SCENARIO_READ_FAULT_H

#include "sim/scenario/read/reader.h"

void read_fault(struct reader *reader, const struct tree *value, struct step *step);
/* The expectation that goes with its `delay`. */
void read_delayed(struct reader *reader, const struct tree *tree, struct step *step);
/*
 * Call once the clients of real programs exist. Each fault for a program gets one of them, in whose queue the checker
 * counts its uses. They take turns, so that no queue fills up.
 */
void assign_program_faults(struct reader *reader);

#endif
