/* Finds the host settings that restrict virtual nodes, and tells the user how to change them. */
#ifndef SIM_MACHINE_HOST_LIMITS_H
#define SIM_MACHINE_HOST_LIMITS_H

#include <stdbool.h>
#include <stddef.h>

/* If it exists, libqb uses socket files in /run instead of abstract names. Nodes do not see it. */
#define LIBQB_FILE_SOCKETS "/etc/libqb/force-filesystem-sockets"

/* A child tries it. A run may still fail at a later step of its setup. */
bool host_allows_namespaces(void);
/* Why programs get other addresses in each run, and the remedy; NULL: they do not. */
const char *host_randomizes_addresses(void);
/* The command that allows namespaces, or a list of candidates if the cause is unknown. */
const char *host_namespaces_advice(void);
/* Each connection to corosync needs 3 MB of /dev/shm. Writes "" if there is space for enough of them. */
void host_shm_advice(char *text, size_t size);

#endif
