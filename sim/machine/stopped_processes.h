/* Stop signals and SIGCONT take effect asynchronously. To stay deterministic, the scheduler waits for the kernel. */
#ifndef SIM_MACHINE_STOPPED_PROCESSES_H
#define SIM_MACHINE_STOPPED_PROCESSES_H

#include "sim/machine/syscalls/runnable.h"

/* Returns when all pending stops and continues have taken effect, and the parents have been notified. */
void stops_await(struct shared *shared);
/* Call before votesim itself sends a signal to a process. */
void stops_expect(struct shared *shared, uint32_t pid, int number);

#endif
