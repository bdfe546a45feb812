/* Names and addresses of nodes, as corosync's configuration has them. */
#ifndef SIM_WORLD_SERVICES_LINK_ADDRESS_H
#define SIM_WORLD_SERVICES_LINK_ADDRESS_H

#include "sim/scenario/network_address.h"
#include "sim/world/state.h"

#define ADDRESS_TEXT_SIZE 64u
#define LINKS_MAX NETWORK_LINKS_MAX

struct address {
	uint32_t family; /* AF_INET, AF_INET6 */
	unsigned char bytes[16];
	char text[ADDRESS_TEXT_SIZE];
};

/* Links are numbered from 0. */
bool node_has_link(const struct world *world, uint32_t node, uint32_t link);
/* A node has one link to itself. */
bool nodes_have_link(const struct world *world, uint32_t node, uint32_t other, uint32_t link);
struct address link_address(const struct world *world, uint32_t node, uint32_t link);
/* The address of link 0. */
struct address node_address(const struct world *world, uint32_t node);
/* "" if the node has only an address. */
void node_name(const struct world *world, uint32_t node, char name[256]);

#endif
