/* The settings that delay a cluster's reaction to a failure. */
#ifndef SIM_ADMIN_OUTAGE_REACTION_DELAYS_H
#define SIM_ADMIN_OUTAGE_REACTION_DELAYS_H

#include "sim/admin/outage/outcome.h"

/* The fixed delay before this device fences the node. */
uint32_t device_delay_ms(const struct cib *cib, const struct cib_element *device, const char *node);
/* Over all nodes, and with the longest random delay. */
uint64_t longest_fencing_delay_ms(const struct outcome *outcome);
/* A cluster property that is a time; 0 if it is not set. */
uint32_t property_ms(const struct cib *cib, const char *name);
/* By how much the timeouts of corosync and the delays of the CIB can exceed those of an ordinary cluster. */
uint32_t reaction_extra_s(const struct outcome *outcome, const struct scenario *cluster);

#endif
