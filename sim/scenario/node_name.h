/* The host names of virtual nodes. */
#ifndef SIM_SCENARIO_NODE_NAME_H
#define SIM_SCENARIO_NODE_NAME_H

#include "sim/scenario/scenario.h"

#define NODE_NAME_SIZE 16u
#define SERVER_NODEID UINT32_MAX /* of the host that runs a real qnetd, which is not a cluster node */

/* `buffer` is used if the scenario does not name the node. */
const char *name_of_node(const struct scenario *scenario, uint32_t node, char buffer[NODE_NAME_SIZE]);

#endif
