/*
 * A node's network interfaces, with the addresses of its corosync.conf. They exist only so that programs find their
 * addresses: traffic between nodes goes through votesim, never through them.
 */
#ifndef SIM_MACHINE_NODE_INTERFACES_H
#define SIM_MACHINE_NODE_INTERFACES_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

/* Called in the run's network namespace, which holds the peers of all veth interfaces. */
void interfaces_prepare(void);
/* Called in the node's namespace. Uses dummy interfaces, else veth, else puts the addresses on lo. False: errno. */
bool interfaces_create(const struct scenario *scenario, uint32_t node, bool has_simulated_network);

#endif
