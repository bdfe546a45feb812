/* Names and addresses of nodes, as corosync's configuration has them. */
#ifndef SIM_WORLD_SERVICES_LINK_ADDRESS_H
#define SIM_WORLD_SERVICES_LINK_ADDRESS_H

#include "sim/scenario/network_address.h"
#include "sim/world/state.h"

#define ADDRESS_TEXT 64u
#define LINKS_MAX NETWORK_LINKS_MAX

struct address {
	uint32_t family; /* AF_INET, AF_INET6 */
	unsigned char bytes[16];
	char text[ADDRESS_TEXT];
};

/* Has the node such a link? From 0 on. */
bool node_has_link(const struct world *world, uint32_t node, uint32_t link);
/* That of a link. */
struct address link_address(const struct world *world, uint32_t node, uint32_t link);
/* That of its first link. */
struct address node_address(const struct world *world, uint32_t node);
/* "": it is known by its address alone. */
void node_name(const struct world *world, uint32_t node, char name[256]);

#endif
