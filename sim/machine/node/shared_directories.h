/* The directories of the host that programs write through to: the user's own, and those of --share. */
#ifndef SIM_MACHINE_NODE_SHARED_DIRECTORIES_H
#define SIM_MACHINE_NODE_SHARED_DIRECTORIES_H

#include <stdbool.h>

#include "sim/scenario/scenario.h"

/* Adds a directory of --share, for all later runs of this process. Returns NULL, or why it cannot be shared. */
const char *shared_directories_add(const char *directory);
/* The absolute path of such a directory; NULL: `index` is past the last. */
const char *shared_directories_given(uint32_t index);

/* Called in the host's namespaces. Programs' working directories are shared only with --programs. */
void shared_directories_collect(const struct scenario *scenario, const char *scenario_directory,
				bool programs_allowed);
/* Is this absolute path in one that programs may write to? */
bool shared_directories_contain(const char *path);
/* Is it one of them itself? */
bool is_shared_directory(const char *path);
/* Would one more directory be shared if a program of the scenario started in this one? */
bool shared_directories_lack(const char *directory);
/*
 * Called in the run's namespaces: the first opens the directories before the run's /dev/shm can hide one; the second
 * then bind-mounts them below `staging`. False: errno.
 */
void shared_directories_open(void);
bool shared_directories_stage(const char *staging);

/* Called in a node's mount namespace: mounts them below `root`. False: errno. */
bool shared_directories_mount(const char *root);
/* Before that, for private_files.h. The arguments are those of tree_mount_root(). */
bool shared_directories_mount_private(const char *store, const char *root, const char *scratch);
/* After the run, with the same store. */
void shared_directories_collect_outputs(const char *store);
/*
 * The working directory may be /tmp itself, although each node has its own /tmp. The host's is then mounted
 * underneath the node's, and stays reachable as the working directory of the node's init process. That process calls
 * the first function before it mounts /tmp, and the second as its last step.
 */
void shared_tmp_mount(const char *root);
void shared_tmp_hold(void);
/* Called in a new process: if its working directory is /tmp, moves it to the host's /tmp. */
void shared_tmp_enter(void);

#endif
