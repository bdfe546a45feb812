/* Undoes what programs have changed in the host's files, by the journal of ../syscalls/common/file_journal.h. */
#ifndef SIM_MACHINE_NODE_HOST_UNDO_H
#define SIM_MACHINE_NODE_HOST_UNDO_H

#include <stddef.h>
#include <stdint.h>

/* May programs of this run have changed the host's files? */
bool host_undo_is_needed(void);
/* For a node without namespaces that has lost power: undoes its changes in /run, /tmp and /dev/shm. */
void host_undo_memory(uint32_t node);
/* After all programs have ended. False: `why` names a file that could not be restored. */
bool host_undo_all(char *why, size_t why_size);
/* The same in the cleanup process, which waits for the nodes to end, and prints that error. */
void host_undo_after_kill(void);

#endif
