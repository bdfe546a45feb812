#include "sim/world/services/link_address.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

bool node_has_link(const struct world *world, uint32_t node, uint32_t link)
{
	const struct scenario *scenario = world->scenario;

	return link == 0 || link < scenario->link_count || network_address_configured(scenario, node, link);
}

bool nodes_have_link(const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	return node == other ? link == 0 : node_has_link(world, other, link);
}

struct address link_address(const struct world *world, uint32_t node, uint32_t link)
{
	const struct network_address given = network_address_of(world->scenario, node, link);
	struct address address = {.family = given.is_ipv6 ? AF_INET6 : AF_INET};

	memcpy(address.bytes, given.bytes, sizeof address.bytes);
	snprintf(address.text, sizeof address.text, "%s", given.text);
	return address;
}

struct address node_address(const struct world *world, uint32_t node)
{
	return link_address(world, node, 0);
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
