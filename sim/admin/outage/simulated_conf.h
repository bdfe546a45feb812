/* The cluster's nodes and corosync.conf, in the form in which corosync 3 runs them on virtual nodes. */
#ifndef SIM_ADMIN_OUTAGE_SIMULATED_CONF_H
#define SIM_ADMIN_OUTAGE_SIMULATED_CONF_H

#include "sim/admin/outage/outcome.h"

/* Fills nodes[OUTAGE_NODES_MAX] in the order of their ids, from the nodelist or else the CIB. Returns their number. */
uint32_t simulated_nodes(struct reading *reading, const struct scenario *cluster, struct cib *cib,
			 struct cib_node *nodes);
/*
 * After cib_rewrite() has named the nodes. waits: turn wait_for_all on. For a file of corosync 2, the nodes get the
 * ids 1, 2, ..., also in the CIB.
 */
const char *simulated_conf(struct reading *reading, const struct scenario *cluster, struct cib *cib,
			   struct cib_node *nodes, uint32_t count, bool waits);

#endif
