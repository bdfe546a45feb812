/* What the nodes are called by their programs. */
#ifndef SIM_MACHINE_NODE_NODE_NAME_H
#define SIM_MACHINE_NODE_NODE_NAME_H

#include "sim/scenario/scenario.h"

#define NODE_NAME_SIZE 16u
#define SERVER_NODEID UINT32_MAX /* of the machine on which real quorum devices have their server: no node */

/* room: for a node that the scenario gives no name. */
const char *name_of_node(const struct scenario *scenario, uint32_t node, char room[NODE_NAME_SIZE]);

#endif
