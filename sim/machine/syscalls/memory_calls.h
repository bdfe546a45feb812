/* The program's side of its node's memory limit (see ../memory/README.md). */
#ifndef SIM_MACHINE_SYSCALLS_MEMORY_CALLS_H
#define SIM_MACHINE_SYSCALLS_MEMORY_CALLS_H

#include "sim/machine/syscalls/file_writes.h"

static inline bool memory_is_tight(void)
{
	return atomic_load_explicit(&shared->memory.nodes[node].is_tight, memory_order_relaxed);
}

/* While memory is tight, before anything else happens in a call. Does not return if the process has taken too much. */
void memory_count_faults(void);
/* False: the call exceeds the limit, and fails with *result. */
bool memory_admits_call(long number, const long args[6], long *result);
bool memory_admits_write(struct file_write *write);
/* What statfs(2) shows as available. */
uint64_t memory_file_space(void);
/* After a call has failed with ENOSPC. */
void memory_note_no_space(void);

#endif
