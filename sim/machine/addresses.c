/* The IP addresses of the virtual nodes: those of the corosync.conf, or 10.0.0.1, 10.0.0.2 and so on. */
#include "sim/machine/node_network.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/network_address.h"

static struct node_address address_on_link(const struct scenario *scenario, uint32_t node, uint32_t link)
{
	const struct network_address configured = network_address_of(scenario, node, link);
	struct node_address address = {.bytes = {[10] = 0xff, [11] = 0xff}, .node = node};

	if (configured.is_ipv6)
		memcpy(address.bytes, configured.bytes, 16);
	else
		memcpy(address.bytes + 12, configured.bytes, 4);
	return address;
}

struct node_address *node_addresses(const struct scenario *scenario, uint32_t *count)
{
	uint32_t links = network_links(scenario);
	struct node_address *list = allocate((size_t)scenario->node_count * links, sizeof *list);

	*count = 0;
	for (uint32_t link = 0; link < links; link++)
		for (uint32_t node = 0; node < scenario->node_count; node++)
			list[(*count)++] = address_on_link(scenario, node, link);
	return list;
}
