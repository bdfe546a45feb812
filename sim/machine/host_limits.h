/* Finds the host settings that restrict virtual nodes, and tells the user how to change them. */
#ifndef SIM_MACHINE_HOST_LIMITS_H
#define SIM_MACHINE_HOST_LIMITS_H

#include <stddef.h>
#include <stdint.h>

/* If it exists, libqb uses socket files in /run instead of abstract names. Nodes do not see it. */
#define LIBQB_FILE_SOCKETS "/etc/libqb/force-filesystem-sockets"
#define UNMASK_PROC_ADVICE \
	"unmask it with --security-opt systempaths=unconfined in Docker, or --security-opt unmask=ALL in Podman"
#define ID_MAP_SIZE 4096u

/* A uid_map or gid_map ("uid", "gid") that keeps all ids of the caller's user namespace. Returns how many there are. */
uint64_t host_identity_map(const char *kind, char map[ID_MAP_SIZE]);
/* Can nodes have several users? Root of a rootless container has 65,536 ids, or only one. */
bool host_has_other_ids(void);
/* A child tries it. A run may still fail at a later step of its setup. */
bool host_allows_namespaces(void);
/* Why programs get other pids or addresses in each run, and the remedy; NULL: they do not. */
const char *host_makes_runs_differ(void);
/* The command that allows namespaces, or a list of candidates if the cause is unknown. */
const char *host_namespaces_advice(void);
/* Each connection to corosync needs 3 MB of /dev/shm. Writes "" if there is space for enough of them. */
void host_shm_advice(char *text, size_t size);

#endif
