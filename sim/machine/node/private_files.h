/*
 * In probe's scenarios, each run starts with the same files, and each node has its own. A node's working directory is
 * an overlay. Where it cannot be, programs change the host's files, and these changes are undone after the run.
 */
#ifndef SIM_MACHINE_NODE_PRIVATE_FILES_H
#define SIM_MACHINE_NODE_PRIVATE_FILES_H

#include "sim/machine/syscalls/common/file_journal.h"
#include "sim/scenario/scenario.h"

/* This depends on the scenario alone, so that `run` repeats the verdicts of probe. */
bool scenario_has_private_files(const struct scenario *scenario);

/* Creates the journal, once the run directory exists. Without it, the other functions do nothing. False: errno. */
bool private_files_open(void);
/* Says what becomes of changes below this directory. False: errno. */
bool private_files_set_root(const char *path, enum root_kind kind);
/* Why the run cannot have private files after all, and what to change. False: so far, it can. */
bool private_files_find_obstacle(char *why, size_t why_size);

/* For a node without namespaces that has lost power: undoes its changes in /run, /tmp and /dev/shm. */
void private_files_lose_memory(uint32_t node);
/* Undoes all changes to the host's files. Logs, new outputs and the journal's uses go to output_files.h. */
void private_files_undo(void);
/* Hands what a node has written to its layer over `directory` to output_files.h. */
void private_files_collect(const char *layer, const char *directory);

#endif
