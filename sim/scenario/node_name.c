#include "sim/scenario/node_name.h"

#include <stdio.h>

const char *name_of_node(const struct scenario *scenario, uint32_t node, char buffer[NODE_NAME_SIZE])
{
	if (scenario->nodes[node].nodeid == SERVER_NODEID)
		return "qnetd";
	if (scenario->nodes[node].name)
		return scenario->nodes[node].name;
	snprintf(buffer, NODE_NAME_SIZE, "node%u", scenario->nodes[node].nodeid);
	return buffer;
}
