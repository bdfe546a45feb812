/* The network interfaces of a node, with the addresses that its corosync.conf has. */
#ifndef SIM_MACHINE_NODE_INTERFACES_H
#define SIM_MACHINE_NODE_INTERFACES_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"

/* In the run's own network namespace, where the far ends of all cables are. */
void interfaces_prepare(void);
/* In the node's. A kernel that has no kind of interface for this has the addresses at lo. False: errno. */
bool interfaces_make(const struct scenario *scenario, uint32_t node);

#endif
