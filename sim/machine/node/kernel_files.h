/* A node's /dev, /proc and /sys: nothing in them changes the host's kernel or reaches its devices. */
#ifndef SIM_MACHINE_NODE_KERNEL_FILES_H
#define SIM_MACHINE_NODE_KERNEL_FILES_H

#include <stdbool.h>

/*
 * Called in the run's namespaces, after the host's mounts became read-only. `directory` is created. has_terminal:
 * programs may open /dev/tty. False: errno.
 */
bool kernel_files_prepare(const char *directory, bool has_terminal);
/* Called in the node's init process, after its own /dev is mounted below `root`. False: errno. */
bool kernel_files_mount(const char *root);

#endif
