/* The network addresses of nodes. */
#ifndef SIM_SCENARIO_NETWORK_ADDRESS_H
#define SIM_SCENARIO_NETWORK_ADDRESS_H

#include "sim/scenario/scenario.h"

#define NETWORK_ADDRESS_TEXT 46u /* with its NUL */
#define NETWORK_LINKS_MAX 8u

struct network_address {
	bool is_ipv6;
	uint8_t bytes[16]; /* IPv4 uses the first four */
	char text[NETWORK_ADDRESS_TEXT];
};

/* Returns false if `text` is not an IP address (a host name, for example). */
bool network_address_parse(struct network_address *address, const char *text);
/* The node's ringN_addr in the user's corosync.conf (an address or a host name), or NULL. */
const char *network_address_configured(const struct scenario *scenario, uint32_t node, uint32_t link);
/* The number of links per node, at least one. */
uint32_t network_links(const struct scenario *scenario);
/* A node's address on a link. Unless the file or the node's name is an address, it is 10.LINK.0.0 + index + 1. */
struct network_address network_address_of(const struct scenario *scenario, uint32_t node, uint32_t link);

#endif
