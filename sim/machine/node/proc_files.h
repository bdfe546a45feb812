/*
 * Replacements for the files in /proc and /sys that report uptime, load, CPUs and memory. Programs adapt to these
 * (Pacemaker runs two jobs per CPU), so they must not depend on the host.
 */
#ifndef SIM_MACHINE_NODE_PROC_FILES_H
#define SIM_MACHINE_NODE_PROC_FILES_H

#include <stdbool.h>
#include <stdint.h>

/* Once per run: creates the directory, and writes the files there. False: errno. */
bool proc_files_prepare(const char *directory);
/* Called in a node's mount namespace: bind-mounts them over the host's, where that is permitted. */
void proc_files_mount(const char *root);
/* Updates /proc/uptime to this virtual time. */
void proc_set_time(uint64_t now_ns);

#endif
