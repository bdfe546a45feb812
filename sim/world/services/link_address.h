/* Names and addresses of nodes, as corosync's configuration has them. */
#ifndef SIM_WORLD_SERVICES_LINK_ADDRESS_H
#define SIM_WORLD_SERVICES_LINK_ADDRESS_H

#include "sim/scenario/network_address.h"
#include "sim/world/state.h"

#define LINKS_MAX NETWORK_LINKS_MAX

/* Links are numbered from 0. */
bool node_has_link(const struct world *world, uint32_t node, uint32_t link);
/* A node has one link to itself. */
bool nodes_have_link(const struct world *world, uint32_t node, uint32_t other, uint32_t link);
struct network_address link_address(const struct world *world, uint32_t node, uint32_t link);
/* "" if the node has only an address. */
void node_name(const struct world *world, uint32_t node, char name[256]);

#endif
