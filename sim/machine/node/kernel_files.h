/* A node's /dev, /proc and /sys: nothing in them changes the host's kernel or reaches its devices. */
#ifndef SIM_MACHINE_NODE_KERNEL_FILES_H
#define SIM_MACHINE_NODE_KERNEL_FILES_H

#include <stdbool.h>

/* In the run's namespaces, once the host's mounts are read-only; `directory` is a new one. has_terminal: programs may open
 * /dev/tty. False: errno. */
bool kernel_files_prepare(const char *directory, bool has_terminal);
/* In the node's first process, below its future root, where /dev is the node's own already. False: errno. */
bool kernel_files_place(const char *root);

#endif
