/* Errors for the name of a client or a program that stands where a node is wanted. */
#ifndef SIM_SCENARIO_NOT_A_NODE_H
#define SIM_SCENARIO_NOT_A_NODE_H

#include "sim/scenario/read/reader.h"

/* Returns if the scalar names neither. */
void reject_client_or_program(struct reader *reader, const struct tree *name, const char *key);

#endif
