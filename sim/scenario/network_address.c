#include "sim/scenario/network_address.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf.h"

bool network_address_parse(struct network_address *address, const char *text)
{
	address->is_ipv6 = inet_pton(AF_INET, text, address->bytes) != 1;
	if (address->is_ipv6 && inet_pton(AF_INET6, text, address->bytes) != 1)
		return false;
	(void)snprintf(address->text, sizeof(address->text), "%s", text);
	return true;
}

const char *network_address_configured(const struct scenario *scenario, uint32_t node, uint32_t link)
{
	const struct conf *conf = scenario->conf;
	const struct conf_value *value = NULL;

	for (uint32_t i = 0; conf != NULL && i < conf->node_count && value == NULL; i++)
		if (conf->nodes[i].nodeid == scenario->nodes[node].nodeid)
			value = conf_map_find(&conf->map, "nodelist.node.%u.ring%u_addr", i, link);
	return value != NULL ? value->text : NULL;
}

uint32_t network_links(const struct scenario *scenario)
{
	uint32_t links = NETWORK_LINKS_MAX;

	if (scenario->conf == NULL)
		return scenario->link_count ? scenario->link_count : 1;
	while (links > 1 && network_address_configured(scenario, 0, links - 1) == NULL)
		links--;
	return links;
}

struct network_address network_address_of(const struct scenario *scenario, uint32_t node, uint32_t link)
{
	const char *given = network_address_configured(scenario, node, link);
	struct network_address address = {0};
	char text[NETWORK_ADDRESS_TEXT];

	if (given == NULL && link == 0)
		given = scenario->nodes[node].name;
	if (given != NULL && network_address_parse(&address, given))
		return address;
	(void)snprintf(text, sizeof(text), "10.%u.%u.%u", link & 0xffu, (node + 1) >> 8 & 0xffu, (node + 1) & 0xffu);
	(void)network_address_parse(&address, text);
	return address;
}
