/* The fallback for hosts that forbid namespaces: programs run as ordinary processes of the host. */
#ifndef SIM_MACHINE_UNISOLATED_NODES_H
#define SIM_MACHINE_UNISOLATED_NODES_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* Creates the run directory, and a cleanup process that kills what is left when the caller exits, for any reason. */
bool unisolated_enter(char *why, size_t why_size);
const char *unisolated_directory(void);
/* The start of every node's socket prefix. */
const char *unisolated_run_prefix(void);
/* The prefix of corosync's socket names on that node; its programs have it in ENV_SOCKET_PREFIX. */
const char *unisolated_node_prefix(uint32_t node, char *buffer, size_t size);
/* Like fork(). The child and all its descendants belong to the node: see process_marks.h. */
pid_t unisolated_fork(uint32_t node);
/* As a node's init process would. A zombie would make a stale pid file look valid. Does nothing on isolated nodes. */
void unisolated_reap_orphans(void);

/* Can the kernel refuse writes to devices and kernel settings? That needs Landlock. */
bool unisolated_guard_covers_files(void);
/*
 * Called before exec(): drops the administrative capabilities, and forbids writes to kernel settings and all devices
 * except terminals and the harmless ones. False: errno.
 */
bool unisolated_guard_enter(bool intercepts_calls);

#endif
