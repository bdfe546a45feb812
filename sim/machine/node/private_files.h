/*
 * Each run starts with the same files, and each node has its own. A node's working directory is an overlay. Where it
 * cannot be, programs change the host's files, and host_undo.h undoes that after the run. This module tells the
 * programs' journal which of the two applies to each directory.
 */
#ifndef SIM_MACHINE_NODE_PRIVATE_FILES_H
#define SIM_MACHINE_NODE_PRIVATE_FILES_H

#include "sim/machine/syscalls/common/file_journal.h"

/*
 * Creates the journal, once the run directory exists, if the run has private directories. Without a journal, the other
 * functions do nothing. False: errno.
 */
bool private_files_open(void);
/* Says what becomes of changes below this working directory. False: errno. */
bool private_files_set_root(const char *path, enum root_kind kind);
/* Why the run cannot have private files after all, and what to change. False: so far, it can. */
bool private_files_find_obstacle(char *why, size_t why_size);

/* Before programs start: a power loss should discard their unsynced data, but this run simulates no disks. */
void private_files_lack_disks(void);
/* After a power loss that should have discarded the node's unsynced data. */
void private_files_note_loss(uint32_t node);
/* The name of a file that such a loss could not affect, and that the node has read since; or NULL. The caller frees it. */
char *private_files_pop_spared(uint32_t node);

#endif
