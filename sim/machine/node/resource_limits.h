/* The resource limits with which processes start on a node. */
#ifndef SIM_MACHINE_NODE_RESOURCE_LIMITS_H
#define SIM_MACHINE_NODE_RESOURCE_LIMITS_H

/* Called in the new process. Only the host's hard limits can lower them. */
void resource_limits_set(void);

#endif
