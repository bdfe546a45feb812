/*
 * The files of each node: this machine's, and on top of them what the node wrote. What lies on its disk outlasts a loss of
 * power, what lies in its memory does not; both are gone with the run.
 */
#ifndef SIM_MACHINE_NODE_NODE_FILES_H
#define SIM_MACHINE_NODE_NODE_FILES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"

#define NODE_PATH_MAX 4096u

struct node_files_plan {
	const struct scenario *scenario;
	const char *directory;      /* of the scenario's file; NULL: it has none */
	const char *keep_directory; /* a folder for what each node wrote; NULL: that is gone with the run */
	bool programs_allowed;      /* see shared_directories_learn() */
	bool intercepts_calls;      /* of programs */
	const char
		*namespace_error; /* why another process could not have them: none are tried; NULL: none has tried */
};

/* In this machine's own namespaces. False: why. */
bool node_files_learn(const struct node_files_plan *plan, char *why, size_t why_size);
/* In the run's own namespaces: the host's files become read-only; memory of its own at /dev/shm, and nodes' files in it.
 * False: why. */
bool node_files_open(bool has_all_ids, char *why, size_t why_size);

/* In the run's namespaces, before a node's machine comes up: its memory is empty. */
bool node_files_boot(uint32_t node, char *why, size_t why_size);
/* In those of the node: its tree becomes the root of the calling process. */
bool node_files_place(uint32_t node, char *why, size_t why_size);
/* A step begins: it may change corosync.conf, or replace a disk. */
void node_files_on_step(const struct step *step);
/* It has lost its power. */
void node_files_lose_memory(uint32_t node);
/* When nothing runs any more: what each node wrote, into the plan's folder. False: why. */
bool node_files_keep(char *why, size_t why_size);

/* From one to the other the calling process has the node's memory at /dev/shm, and sees no other file. Without nodes that have
 * memory of their own nothing happens. */
void node_memory_enter(uint32_t node);
void node_memory_leave(void);

/* Before any node boots: this folder of the machine's is nobody else's business; each node has one of its own in its place, on
 * its disk. */
void node_files_add_private(const char *folder);
/* Where a file in such a folder lies, as the run's process sees that. */
void node_private_path(uint32_t node, const char *path, char room[NODE_PATH_MAX]);

#endif
