/* What a machine forbids that virtual nodes are made of, and the line that allows it. */
#ifndef SIM_MACHINE_HOST_LIMITS_H
#define SIM_MACHINE_HOST_LIMITS_H

#include <stddef.h>

/* "sysctl kernel.apparmor_restrict_unprivileged_userns=0", or "A, B or C" where nothing tells which. */
const char *host_namespaces_advice(void);
/* /dev/shm, where each connection to corosync takes 3 MB; "": there is room for many. */
void host_shm_advice(char *words, size_t size);

#endif
