/* The directories of the host that programs write through to: the user's own, and those of --share. */
#ifndef SIM_MACHINE_NODE_SHARED_DIRECTORIES_H
#define SIM_MACHINE_NODE_SHARED_DIRECTORIES_H

#include <stdbool.h>

#include "sim/scenario/scenario.h"

/* --share, for all later runs of this process. NULL, or why the directory cannot be shared. */
const char *shared_directories_add(const char *directory);
/* The absolute path of one of those; NULL: there are no more. */
const char *shared_directories_given(uint32_t index);

/* In the host's namespaces. Where programs start is shared only if the user has allowed programs. */
void shared_directories_learn(const struct scenario *scenario, const char *scenario_directory, bool programs_allowed);
/* In the run's namespaces: before its own /dev/shm hides any of them, and after, in a new directory there. False: errno. */
void shared_directories_hold(void);
bool shared_directories_stage(const char *staging);

/* In a node's mount namespace, below its future root. False: errno. */
bool shared_directories_place(const char *root);
/*
 * Programs may start in /tmp itself, of which each node has its own. The host's is then mounted below the node's, and the
 * node's first process stays in it. That process calls the first before /tmp is mounted, and the second last of all.
 */
void shared_tmp_place(const char *root);
void shared_tmp_hold(void);
/* In a new process, in the directory in which it starts: if that is /tmp, it moves to the host's. */
void shared_tmp_enter(void);

#endif
