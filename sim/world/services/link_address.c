#include "sim/world/services/link_address.h"

#include <stdio.h>

bool node_has_link(const struct world *world, uint32_t node, uint32_t link)
{
	const struct scenario *scenario = world->scenario;

	return link == 0 || link < scenario->link_count || network_address_configured(scenario, node, link);
}

bool nodes_have_link(const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	return node == other ? link == 0 : node_has_link(world, other, link);
}

struct network_address link_address(const struct world *world, uint32_t node, uint32_t link)
{
	return network_address_of(world->scenario, node, link);
}

void node_name(const struct world *world, uint32_t node, char name[256])
{
	const char *given = world->scenario->nodes[node].name;
	struct network_address address;

	if (!given)
		snprintf(name, 256, "node%u", world->scenario->nodes[node].nodeid);
	else
		snprintf(name, 256, "%s", network_address_parse(&address, given) ? "" : given);
}
