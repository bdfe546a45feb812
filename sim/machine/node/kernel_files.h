/* A node's /dev, /proc and /sys: nothing in them changes the host's kernel or reaches its devices. */
#ifndef SIM_MACHINE_NODE_KERNEL_FILES_H
#define SIM_MACHINE_NODE_KERNEL_FILES_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

/*
 * Called in the run's namespaces, after the host's mounts became read-only. `directory` is created. has_terminal:
 * programs may open /dev/tty. False: errno.
 */
bool kernel_files_prepare(const char *directory, bool has_terminal, const struct scenario *scenario);
/* Called in the node's init process, after its own /dev is mounted below `root`. False: errno. */
bool kernel_files_mount(const char *root);

/* ---- proc_files.c: uptime, load, CPUs and memory ---- */

/* Once per run: creates the directory, and writes the files there. False: errno. */
bool proc_files_prepare(const char *directory, const struct scenario *scenario);
/* Called in a node's mount namespace: bind-mounts them over the host's, where that is permitted. */
void proc_files_mount(const char *root);
/* Updates /proc/uptime to this virtual time, for the preload engine. */
void proc_set_time(uint64_t now_ns);

#endif
