/*
 * The user's directories on a node. Those of --share are written through. The start directories are the working
 * directory, the scenario's and each program's own. They are private (private_files.h), except under `votesim exec`.
 */
#ifndef SIM_MACHINE_NODE_SHARED_DIRECTORIES_H
#define SIM_MACHINE_NODE_SHARED_DIRECTORIES_H

#include "sim/scenario/scenario.h"

/* Adds a directory of --share, for all later runs of this process. Returns NULL, or why it cannot be shared. */
const char *shared_directories_add(const char *directory);
/* The absolute path of such a directory; NULL: `index` is past the last. */
const char *shared_directories_given(uint32_t index);

enum start_directories {
	START_DIRECTORIES_UNUSED, /* without --programs, only corosync and Pacemaker run */
	START_DIRECTORIES_PRIVATE,
	START_DIRECTORIES_SHARED,
};

/* Called in the host's namespaces. */
void shared_directories_collect(const struct scenario *scenario, const char *scenario_directory,
				enum start_directories use);
bool shared_directories_are_private(void);
/* The path of a private directory; NULL: `index` is past the last. */
const char *shared_directories_private(uint32_t index);
/* Is this absolute path in one that programs may write to? */
bool shared_directories_contain(const char *path);
/* Is it in one that they write through to? */
bool shared_directories_write_through(const char *path);
/* Would one more directory be shared if a program of the scenario started in this one? */
bool shared_directories_lack(const char *directory);
/* For nodes without namespaces: adds them all to host_lock.h. */
void shared_directories_lock_all(void);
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
/*
 * A shared working directory may be /tmp itself, although each node has its own /tmp. The host's is then mounted
 * underneath the node's, and stays reachable as the working directory of the node's init process. That process calls
 * the first function before it mounts /tmp, and the second as its last step.
 */
void shared_tmp_mount(const char *root);
void shared_tmp_hold(void);
/* Called in a new process: if its working directory is /tmp, moves it to the host's /tmp. */
void shared_tmp_enter(void);

#endif
