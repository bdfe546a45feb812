/* The addresses that virtual nodes have, as its corosync.conf says; else 10.0.0.1, 10.0.0.2 and so on. */
#ifndef SIM_MACHINE_ADDRESSES_H
#define SIM_MACHINE_ADDRESSES_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

struct node_address {
	uint8_t bytes[16]; /* of IPv6; one of IPv4 as ::ffff:a.b.c.d */
	uint32_t node;     /* index */
};

/* By link, then by node. The caller frees them. */
struct node_address *addresses_of(const struct scenario *scenario, uint32_t *count);

#endif
