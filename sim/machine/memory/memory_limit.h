/* The limit on each node's programs and files together: see README.md. */
#ifndef SIM_MACHINE_MEMORY_MEMORY_LIMIT_H
#define SIM_MACHINE_MEMORY_MEMORY_LIMIT_H

#include "sim/machine/disk/disks.h"

struct memory_limit;

/* Call before any program starts. `disks` may be NULL. */
struct memory_limit *memory_limit_open(const struct scenario *scenario, struct engine *engine,
				       const struct machine *machines, struct disks *disks);
void memory_limit_close(struct memory_limit *limit); /* may be NULL */

/* Samples the nodes, if that is due. It may kill a program, or abort the run. */
void memory_limit_poll(struct memory_limit *limit);
/* Call when a program has exited. Without interception, only a sample can tell that it ran out of space. */
void memory_limit_note_exit(struct memory_limit *limit);
/* The next warning and its node; the caller frees it. NULL: there is none. */
char *memory_limit_pop_warning(struct memory_limit *limit, uint32_t *node);
/* Has it aborted the run, because the host is short of memory? */
bool memory_limit_ended_run(const struct memory_limit *limit);

#endif
