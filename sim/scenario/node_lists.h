/* Prints lists of nodes: by name if they have one, else by id. */
#ifndef SIM_SCENARIO_NODE_LISTS_H
#define SIM_SCENARIO_NODE_LISTS_H

#include <stdio.h>

#include "sim/scenario/scenario.h"

#define NODE_RANGE_MIN 8u /* this many consecutive nodes are printed as a range */

/* Separated by spaces, with ranges such as "db4..db384". An empty list is printed as "none". */
void print_nodeids(const struct scenario *scenario, const uint32_t *nodeids, uint32_t count, FILE *to);

#endif
