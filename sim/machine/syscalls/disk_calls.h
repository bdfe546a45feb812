/* The calls that change or flush files, in a scenario with disk faults (see ../disk/README.md). */
#ifndef SIM_MACHINE_SYSCALLS_DISK_CALLS_H
#define SIM_MACHINE_SYSCALLS_DISK_CALLS_H

#include <linux/aio_abi.h>

#include "sim/machine/syscalls/dispatch.h"

/* Lets `handler` make the call, unless the disk fails it, and reports to votesim what it changes. */
long disk_call(syscall_handler *handler, ucontext_t *context, long number, const long args[6]);
/* Before and after a request of io_submit(). They return 0 or -errno. */
long disk_before_aio(const struct iocb *request);
long disk_after_aio(const struct iocb *request);
/* Before a change that votesim cannot undo: as if the file system had committed its journal just then. */
void disk_commit(void);

#endif
