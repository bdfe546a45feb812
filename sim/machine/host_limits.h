/* Finds the host settings that restrict virtual nodes, and tells the user how to change them. */
#ifndef SIM_MACHINE_HOST_LIMITS_H
#define SIM_MACHINE_HOST_LIMITS_H

#include <stddef.h>

/* The command that allows namespaces, or a list of candidates if the cause is unknown. */
const char *host_namespaces_advice(void);
/* Each connection to corosync needs 3 MB of /dev/shm. Writes "" if there is space for enough of them. */
void host_shm_advice(char *text, size_t size);

#endif
