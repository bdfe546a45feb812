/* The IP addresses of the virtual nodes: those of the corosync.conf, or 10.0.0.1, 10.0.0.2 and so on. */
#ifndef SIM_MACHINE_ADDRESSES_H
#define SIM_MACHINE_ADDRESSES_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

struct node_address {
	uint8_t bytes[16]; /* IPv6; an IPv4 address is mapped to ::ffff:a.b.c.d */
	uint32_t node;     /* index */
};

/* Sorted by link, then by node. The caller frees the array. */
struct node_address *node_addresses(const struct scenario *scenario, uint32_t *count);

#endif
